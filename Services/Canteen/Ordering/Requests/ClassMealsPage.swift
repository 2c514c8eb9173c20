import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The page of a class's meal order for a day, which can be changed until ordering closes (CA-06).
struct ClassMealsPage: Page {
    /// A meal of the day.
    struct Column: Encodable, Sendable, Equatable {
        let meal: String
        let title: String
        let portions: String
        /// How many of those portions are for children who turned out to be absent.
        let absent: String?
        /// The address of the list of who ate; nil for a future day, and for a user who may not confirm meals.
        let eaten: String?
    }

    struct Cell: Encodable, Sendable, Equatable {
        /// The checkbox's value.
        let value: String
        /// For screen readers: «Белова Маша: Обед».
        let words: String
        let isOrdered: Bool
        /// Whether the class teacher can change this checkbox now.
        let isOpen: Bool
        /// Whether the child's ration has this meal.
        let isServed: Bool
        /// A note that the family has ordered or cancelled the meal, so the teacher cannot change it.
        let reason: String?
    }

    struct Row: Encodable, Sendable, Equatable {
        let number: Int
        let name: String
        let notes: [Tag]
        let cells: [Cell]
        var pupilPage: String?
    }

    struct ComingClass: Encodable, Sendable, Equatable {
        let title: String
        let address: String
    }

    static let template = "requests/class"
    let title: String
    let section = "class-meals"
    /// Whether the page counts the requests for a refund that wait for the reader: a tutor of one class begins here.
    let showsRefunds: Bool
    let address: String
    let days: Pager
    let day: String
    let columns: [Column]
    let rows: [Row]
    let isEmpty: Bool
    let nothing: StateBlock
    /// A sentence on when ordering closes or closed; empty if nothing is cooked for the class.
    let deadline: String
    /// Whether the reader can change the day's order.
    let isOpen: Bool
    /// Whether the whole class can be ordered for with one press.
    let offersEverybody: Bool
    /// Whether the ticks can be saved for all days; they cannot while they only say who comes on this one.
    let offersStanding: Bool
    /// Sentences on why the class stays at home.
    let home: String?
    let rations: String
    /// The address of the class's meal sheet for this month; nil for a user who may not see it.
    let sheet: String?
    /// Children for whom the menu has no ration.
    let unserved: String?
    let saved: String?
    let alarm: String?
    /// Whether the reader will lead these pupils after the change of year, and has no other page of theirs yet.
    let isLedLater: Bool
    /// The requests of the classes that the reader will lead.
    let comingClasses: [ComingClass]
    /// Nil for a reader who may not record the class's absences, and on a day on which the class does not learn.
    let absences: ClassAbsences?
}

extension ClassMealsPage {
    struct Query: Inputs {
        let day = CanteenInputs.day
        /// Whether what was just saved holds for all days that follow.
        let savedForAll = Input.choice("saved", among: [("day", false, nil), ("all", true, nil)])
        /// What Journal's form of absences has just done, and the note that it changed last.
        let absence = Input.choice("absence", of: ClassAbsences.Done.allCases)
        let note = Input.identifier("note")
        /// The note's new last day; for a withdrawn note, the day before its first.
        let lastDay: Input<Day> = Input.day("last")
    }

    static let query = Query()

    /// - Parameter isComing: whether the route is that of a coming class, which has no day before the change.
    init(
        for visit: Visit, _ database: Database, isComing: Bool = false, errors: FieldErrors = FieldErrors()
    ) async throws {
        let schoolClass = try visit.uuid("class")
        let form = try await FormRenderer(for: visit, errors: errors)
        let asked = form.reader?[Self.query.day] ?? visit.query(Self.query.day)
        let hasFollowed: Bool = try await ClassAbsences.awaitNote(of: schoolClass, visit, database)
        let read = try await database.read { tx in try Reading(schoolClass, asked, isComing, visit, in: tx) }
        let places = read.places
        let name: String = read.record.name.text
        title = read.isAhead ? visit.tr("%@: meals in the new school year", name) : visit.tr("%@: meals", name)
        isLedLater = read.isLedLater
        comingClasses = read.led.map { ComingClass($0, visit) }
        showsRefunds = visit.sections.contains("refunds")
        address =
            isComing
            ? Routes.address("/canteen/coming-classes/{class}/meals", schoolClass)
            : Routes.address("/canteen/classes/{class}/meals", schoolClass)
        days = Pager.ofMenuDays(visit, read.day, read.neighbours)
        day = read.day.iso
        let rules: OrderRules = read.rules.of(schoolClass, on: read.day, by: places.calendar.schoolDays)
        let isOpen = rules.isOpen(read.day, at: visit.now, in: read.zone)
        let ofClass: StayingHome? = places.home(of: schoolClass)
        self.isOpen = isOpen && ofClass?.cooking != .forNobody
        offersEverybody = isOpen && ofClass == nil
        offersStanding = !places.all.contains(where: \.mayStayHome)
        let asksWhoComes: Bool = isOpen && ofClass?.cooking == .forThoseWhoCome && !places.all.isEmpty
        home = ofClass.map { $0.sentence(visit) + (asksWhoComes ? " " + visit.tr("Tick the meals of those who come.") : "") }
        columns = places.meals.map { meal in
            let ordered = places.portions(of: meal)
            return Column(
                meal: meal.rawValue, title: visit.tr(meal.title), portions: visit.trn(ordered, "%d portion", "%d portions"),
                absent: places.absentWords(of: meal, visit),
                eaten: read.mayConfirm && read.day <= visit.today
                    ? Routes.address("/canteen/classes/{class}/eaten", schoolClass, query: ["day": read.day, "meal": meal.rawValue]) : nil)
        }
        rows = Self.rows(read, ofClass, isOpen: isOpen, visit)
        isEmpty = places.all.isEmpty
        nothing = Self.nothing(read, visit)
        let closes = rules.closing(of: read.day, in: read.zone, visit)
        deadline =
            ofClass?.atDeadline == .forNobody
            ? "" : isOpen ? visit.tr("Can be changed until %@", closes) : visit.tr("Closed since %@: the kitchen cooks", closes)
        rations = Routes.address("/canteen/classes/{class}/rations", schoolClass)
        let ofMonth: KeyValuePairs<String, (any AddressValue)?> = ["month": Month(of: visit.today).iso, "class": schoolClass]
        sheet = read.seesSheet ? Routes.address("/canteen/schools/{school}/meal-sheet", read.record.schoolID, query: ofMonth) : nil
        unserved =
            places.unserved.isEmpty || places.all.isEmpty
            ? nil : places.unserved.map { $0.listedName }.joined(separator: ", ")
        saved = visit.query(Self.query.savedForAll).map {
            $0 ? visit.tr("Saved for this day and all that follow") : visit.tr("Saved for this day")
        }
        alarm = errors.line
        let isCooked: Bool = !places.all.isEmpty && ofClass?.atDeadline != .forNobody
        absences =
            read.recordsAbsences
            ? ClassAbsences(of: schoolClass, on: read.day, isOpen: isCooked ? isOpen : nil, hasFollowed: hasFollowed, visit) : nil
    }

    private static func rows(_ read: Reading, _ ofClass: StayingHome?, isOpen: Bool, _ visit: Visit) -> [Row] {
        let places: Places = read.places
        return places.pupils.enumerated().map { index, pupil in
            let name = pupil.listedName
            let own = places.all.filter { $0.child.id == pupil.id }
            // A row without a tag would read as that of a pupil without allergies.
            let withheld: [Tag] =
                read.unmet.contains(pupil.id) ? [Tag.plain(visit.tr("new pupil: allergies and diet are shown from the first day"))] : []
            let ofDay: [Tag?] = [
                own.first?.homeTag(besides: ofClass, visit),
                places.finishing.contains(pupil.id) ? Tag.plain(visit.tr("moved or left, finishes the day here")) : nil,
            ]
            let notes: [Tag] = Self.notes(own, free: read.free[pupil.id], visit) + ofDay.compactMap(\.self)
            let ended: [Tag] = places.orders.mealsEndedByMove(of: pupil.id, at: read.record.schoolID).map { meal in
                Tag.wait(visit.tr("%@: the order ended with the move to another shift", visit.tr(meal.title)))
            }
            let lapses: [Tag] = own.compactMap { $0.lapse(visit) } + ended
            return Row(
                number: index + 1, name: name,
                notes: lapses + (read.isLedLater || read.unmet.contains(pupil.id) ? withheld : notes),
                cells: places.meals.map { meal in
                    let value = "\(pupil.id.text).\(meal.rawValue)"
                    let place = own.first { $0.meal == meal }
                    return Cell(
                        value: value, words: "\(name): \(visit.tr(meal.title))", isOrdered: place?.isOrdered ?? false,
                        isOpen: isOpen && place?.isForClassToSay == true && place?.isKeptHome == false && place?.absence?.isInTime != true,
                        isServed: place != nil,
                        reason: place.flatMap { Self.familyWord($0, visit) })
                }, pupilPage: read.links.pupil(pupil.id))
        }
    }

    /// Returns what the family has said of a meal, unless that is an order which a day at home has taken off.
    private static func familyWord(_ place: Place, _ visit: Visit) -> String? {
        guard let isWanted = place.order.family else { return nil }
        return isWanted ? place.isCookedFor ? visit.tr("ordered by the family") : nil : visit.tr("the family: does not eat")
    }

    private static func nothing(_ read: Reading, _ visit: Visit) -> StateBlock {
        if read.isOfOthers { return RequestAhead.otherPupils(visit) }
        if read.places.isDayOff { return .dayOff(visit) }
        let rations: String? = read.isLedLater ? nil : Routes.address("/canteen/classes/{class}/rations", read.record.id)
        return read.places.nothingServed(choosingAt: rations, visit)
    }

    private static func notes(_ places: [Place], free: Money?, _ visit: Visit) -> [Tag] {
        var notes = places.first?.diets.map { Tag.alarm($0.words(visit)) } ?? []
        if let absence = places.first?.absence { notes.append(absence.tag(visit)) }
        let toPay = places.filter { $0.isOrdered && $0.bill?.state != .completed && $0.atTill == nil }
        if let free, toPay.contains(where: { free < $0.served.meal.price }) {
            notes.append(.wait(visit.tr("little money on the account")))
        }
        return notes
    }

    private struct Reading: Sendable {
        let record: ClassRecord
        let day: Day
        let zone: SchoolZone
        let neighbours: (before: Day?, after: Day?)
        let rules: OrderRules
        let places: Places
        let links: StaffLinks
        /// The coming pupils to whom the reader has no right yet; she reads their names and ticks alone.
        let unmet: Set<UUID>
        /// Each child's available money, by Ledger's latest events; children with no known account have no entry.
        let free: [UUID: Money]
        let mayConfirm: Bool
        let seesSheet: Bool
        /// Whether the day is one of the coming classes.
        let isAhead: Bool
        let isLedLater: Bool
        /// Whether the class's coming pupils are closed to the reader.
        let isOfOthers: Bool
        /// The classes that the reader will lead, but for the one shown.
        let led: [ClassRecord]

        /// Whether the reader may record who is absent on the day.
        var recordsAbsences: Bool {
            !isAhead && links.powers.may(.giveReasons, at: record.schoolID, inClass: record.id)
                && places.calendar.schoolDays.learningDay(day, of: record.id).hasLessons
        }

        init(
            _ schoolClass: UUID, _ asked: Day?, _ isComing: Bool, _ visit: Visit, in tx: borrowing Transaction
        ) throws {
            guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            self.record = record
            zone = try Directory.zone(of: record.schoolID, in: tx)
            let today = zone.day(of: visit.now)
            let ahead: RequestAhead? = try RequestAhead(at: record.schoolID, for: visit, in: tx)
            if isComing, ahead?.opens(schoolClass) != true { throw Problem.notFound }
            let earliest: Day? = isComing ? ahead?.firstDay : nil
            let first: Day = earliest ?? today
            let day: Day =
                try asked.map { max($0, earliest ?? $0) }
                ?? MealCalendar.nextDay(at: record.schoolID, for: schoolClass, from: first, in: tx) ?? first
            self.day = day
            let held: RequestAhead? = ahead.flatMap { day >= $0.firstDay ? $0 : nil }
            let isShown: Bool = held?.opens(schoolClass) == true
            isAhead = held != nil
            isOfOthers = held != nil && !isShown
            isLedLater = isShown && held?.isForWholeSchool == false
            led = try Directory.classes((ahead?.led ?? []).filter { $0 != schoolClass || !isShown }, in: tx)
            try ChangedYear.check(.requestClassMeals, on: day, at: record.schoolID, for: visit, in: tx)
            let around: (before: Day?, after: Day?) = try MenuOfDay.neighbours(
                school: record.schoolID, day: day, in: tx)
            neighbours = (around.before.flatMap { $0 >= earliest ?? $0 ? $0 : nil }, around.after)
            rules = try OrderRules.of(record.schoolID, in: tx)
            let roll: MealRoll = try MealRoll(of: isOfOthers ? [] : [record], at: record.schoolID, on: day, in: tx)
            places = try Places(of: roll, in: tx)
            links = try StaffLinks(visit, pupils: roll.pupils.map(\.id), in: tx)
            let coming: [ChildRecord] = day > today ? roll.pupils.filter { roll.coming.contains($0.id) } : []
            let isForSchool: Bool =
                try !coming.isEmpty
                && Directory.decide(visit.viewer, .requestClassMeals, about: .school(record.schoolID), on: today, in: tx) == .allowed
            unmet = Set(coming.filter { !isForSchool || $0.hasLeft || $0.schoolID != record.schoolID }.map(\.id))
            let accounts = try tx.rows(
                """
                select a.person_id, case
                    when a.is_open or exists (select from \(Directory.places(of: "a.person_id", on: "\(day)")) p
                        where p.is_finishing offset 0)
                    then a.balance_kopecks - a.held_kopecks else 0 end
                from account_hint a where a.person_id = any(\(places.pupils.map(\.id)))
                """, as: UUID.self, Money.self)
            free = Dictionary(accounts, uniquingKeysWith: { $1 })
            mayConfirm =
                try Directory.decide(
                    visit.viewer, .confirmClassMeals, about: .schoolClass(schoolClass), on: zone.day(of: visit.now), in: tx)
                == .allowed
            seesSheet = try Directory.decide(visit.viewer, .seeMealSheets, about: .schoolClass(schoolClass), on: today, in: tx) == .allowed
        }
    }
}

extension ClassMealsPage.ComingClass {
    fileprivate init(_ record: ClassRecord, _ visit: Visit) {
        self.init(
            title: visit.tr("%@: meals in the new school year", record.name.text),
            address: Routes.address("/canteen/coming-classes/{class}/meals", record.id))
    }
}
