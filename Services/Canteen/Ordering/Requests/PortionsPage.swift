import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The kitchen's page of portions to cook on a day, by shift, ration, dish and class; it updates live as classes order.
struct PortionsPage: Page {
    static let template = "requests/portions"
    let title: String
    let section = "portions"
    let days: Pager
    let now: Portions
    let livePath: String
    let closesAt: Field
    let dayBefore: Field
    /// The fields of the second shift's deadline; empty for a school with one shift.
    let secondShift: [Field]
    let uneaten: Field
    let saved: String?
    /// Whether the form of ordering rules is expanded, as it is just after saving or a validation error.
    let areRulesOpen: Bool
    /// How many complaints wait for an answer.
    let complaints: String?
    /// The address of the review of the change of year; nil unless a review is pending.
    let newYear: String?
    /// The notice of days that have lost a caterer's menu and have no other yet.
    let withdrawn: WithdrawnDays.Notice?
}

/// The part of the portions page that is re-rendered whenever orders change.
struct Portions: Encodable, Sendable, Equatable {
    struct Dish: Encodable, Sendable, Equatable {
        let name: String
        let amount: String
    }

    struct Meal: Encodable, Sendable, Equatable {
        /// The HTML id of the meal's collapsible block, which stays open across live updates.
        let id: String
        let title: String
        let ration: String
        let portions: String
        let dishes: [Dish]
        /// How many of the portions are for each diet: «2 × диета: стол 5».
        let otherwise: [String]
    }

    struct ClassRow: Encodable, Sendable, Equatable {
        let name: String
        let counts: [String]
    }

    /// A child with a diet or an allergy.
    struct Special: Encodable, Sendable, Equatable {
        let name: String
        let what: String
        /// A text naming the child's dishes that match an allergy or were never checked.
        let dishes: String?
        var pupilPage: String?
    }

    let deadline: String
    /// The portions of each meal; screen readers announce it when it changes.
    let summary: String
    /// A sentence on each shift's portions; empty if only the first shift eats.
    let shifts: [String]
    let totals: [CookingTotals]
    let meals: [Meal]
    let heads: [String]
    let classes: [ClassRow]
    let specials: [Special]
    /// Classes that have ordered nothing.
    let silent: String?
    /// Classes that eat nothing because of a trip.
    let onTrip: String?
    /// Sentences on who stays at home and why, on pupils whom an order has moved during the day, and on classes without a ration.
    let notes: [String]
    let nothing: StateBlock
}

extension Portions {
    init(school: SchoolRecord, day: Day, in tx: borrowing Transaction, _ visit: Visit) throws {
        let roll: MealRoll = try MealRoll(ofSchool: school.id, on: day, in: tx)
        let records: [ClassRecord] = roll.classes
        let places = try Places(of: roll, in: tx)
        let rules = try OrderRules.of(school.id, in: tx)
        let ordered = places.all.filter(\.isOrdered)
        let now = max(visit.now, Date())
        deadline = rules.sentence(on: day, shifts: Set(places.all.map(\.shift)), at: now, in: school.zone, visit) { isOpen, closes in
            isOpen ? visit.tr("Classes order until %@", closes) : visit.tr("Ordering closed at %@", closes)
        }
        let remarks: [String?] = [places.finishingWords(visit), places.rationWords(of: records, visit)]
        notes = places.homeWords(of: records, visit) + remarks.compactMap(\.self)
        summary = places.meals.map { meal in "\(visit.tr(meal.title)): \(ordered.count { $0.meal == meal })" }.joined(separator: ", ")
        shifts = CookingTotals.sentencesByShift(of: ordered, meals: places.meals, visit)
        totals = CookingTotals.all(of: ordered, meals: places.meals, visit)
        let byMeal = Dictionary(grouping: ordered, by: \.served.id)
        var served: [MenuOfDay.Served] = []
        for place in places.all where !served.contains(where: { $0.id == place.served.id }) { served.append(place.served) }
        meals = served.inOrderOfDay.compactMap { one in
            guard let eaters = byMeal[one.id] else { return nil }
            let count = eaters.count
            return Meal(
                id: "meal-\(one.id)",
                title: visit.tr(one.meal.kind.title), ration: ServedRation(ration: one.meal.ration, shift: one.meal.shift).title,
                portions: visit.trn(count, "%d portion", "%d portions"),
                dishes: one.meal.dishes.map { Dish(name: $0.name, amount: Self.amount($0.yieldGrams, count, visit)) },
                otherwise: Self.otherwise(eaters, visit))
        }
        heads = places.meals.map { visit.tr($0.title) }
        let byClass = Dictionary(grouping: ordered, by: \.schoolClass?.id)
        classes = records.compactMap { record in
            guard let own = byClass[record.id] else { return nil }
            return ClassRow(
                name: record.name.text,
                counts: places.meals.map { meal in
                    let count = own.count { $0.meal == meal }
                    return count == 0 ? "–" : "\(count)"
                })
        }
        let own = Dictionary(grouping: ordered, by: \.child.id)
        var seen: Set<UUID> = []
        let special: [Place] = ordered.filter { !$0.diets.isEmpty && seen.insert($0.child.id).inserted }
        let links: StaffLinks? = special.isEmpty ? nil : try StaffLinks(visit, pupils: special.map(\.child.id), in: tx)
        specials = special.map { place in
            Special(
                name: [place.child.listedName, place.schoolClass?.name.text].compactMap(\.self).joined(
                    separator: ", "),
                what: place.diets.map { $0.words(visit) }.joined(separator: "; "),
                dishes: Self.touched(own[place.child.id] ?? [], visit), pupilPage: links?.pupil(place.child.id))
        }
        let away: Set<UUID> = places.classesOnTrip
        onTrip = away.isEmpty ? nil : records.filter { away.contains($0.id) }.map(\.name.text).joined(separator: ", ")
        let attended = places.attendedClasses.subtracting(away)
        let awaited = records.filter { attended.contains($0.id) && places.awaitsRequest(of: $0.id) }
        let quiet = awaited.filter { byClass[$0.id] == nil }.map(\.name.text)
        silent = quiet.isEmpty || places.all.isEmpty ? nil : quiet.joined(separator: ", ")
        nothing = Self.emptyState(of: places, on: day, visit)
    }

    /// Says why a day has no portions.
    private static func emptyState(of places: Places, on day: Day, _ visit: Visit) -> StateBlock {
        let noMenu: StateBlock = .empty(
            visit.tr("No menu for this day"), visit.tr("Without a menu nobody can order."),
            link: Routes.address("/canteen/kitchen/day", query: ["day": day]), linkTitle: visit.tr("Write the menu"))
        let mayAllStay: Bool = places.all.allSatisfy { $0.isKeptHome || $0.home?.atDeadline == .forThoseWhoCome }
        let noOrders: StateBlock =
            mayAllStay
            ? .empty(visit.tr("Nobody is said to come yet"), visit.tr("The usual orders do not count on this day."))
            : .empty(visit.tr("Nobody has ordered yet"), visit.tr("Portions appear here as soon as a class orders."))
        return places.all.isEmpty
            ? places.isDayOff ? .dayOff(visit) : places.published.isEmpty ? noMenu : places.nothingServed(visit)
            : places.all.allSatisfy(\.isKeptHome)
                ? .empty(visit.tr("No meals on this day"), visit.tr("All pupils stay at home."))
                : noOrders
    }

    /// Returns the children's diets with their counts («2 × диета: стол 5»), the most frequent first.
    private static func otherwise(_ eaters: [Place], _ visit: Visit) -> [String] {
        let words = eaters.filter { !$0.diets.isEmpty }.map { place in
            place.diets.map { $0.title(visit) }.joined(separator: "; ")
        }
        return Dictionary(grouping: words, by: \.self).map { (words: $0.key, count: $0.value.count) }
            .sorted { ($1.count, $0.words) < ($0.count, $1.words) }.map { "\($0.count) × \($0.words)" }
    }

    private static func touched(_ places: [Place], _ visit: Visit) -> String? {
        let (care, unchecked) = AllergyWarning.sentences(about: places.flatMap(\.served.meal.dishes), for: places.first?.diets ?? [], visit)
        let sentences: [String] = [care, unchecked].compactMap(\.self)
        return sentences.isEmpty ? nil : sentences.joined(separator: ". ")
    }

    /// Returns a dish's total weight as «212 × 250 г = 53 кг».
    private static func amount(_ grams: String, _ count: Int, _ visit: Visit) -> String {
        guard let each = CookingTotals.grams(ofYield: grams) else { return "× \(count)" }
        return visit.tr("%@ × %@ g = %@ kg", count, grams, CookingTotals.kilograms(each * Double(count), visit))
    }
}

extension PortionsPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = OrderRulesForm.inputs
        let (day, menus, rules, portions, waiting, unchecked, shifts) = try await database.read { tx in
            let school: SchoolRecord = try visit.school(.editMenu, in: tx)
            let today = school.zone.day(of: visit.now)
            let day = try visit.query(CanteenInputs.day) ?? MealCalendar.nextDay(at: school.id, from: today, in: tx) ?? today
            let unchecked: UUID? = try ChangedYear.of(school.id, in: tx)?.isChecked == false ? school.id : nil
            return (
                day, try WithdrawnDays(at: school.id, from: today, around: day, in: tx), try OrderRules.of(school.id, in: tx),
                try Portions(school: school, day: day, in: tx, visit), try Complaint.waiting(at: school.id, in: tx), unchecked,
                try Directory.schoolDays(of: school.id, in: tx).allShifts
            )
        }
        title = visit.tr("Portions to cook")
        days = Pager.ofMenuDays(visit, day, menus.neighbours)
        withdrawn = menus.notice(visit)
        now = portions
        livePath = Routes.address("/canteen/kitchen/portions/live", query: ["day": day])
        closesAt = form.field(inputs.closesAt, rules.closesAt)
        dayBefore = form.field(inputs.isDayBefore, rules.isDayBefore)
        secondShift =
            shifts.count == 1
            ? []
            : [
                form.field(inputs.secondClosesAt, .some(rules.secondShift?.closesAt)),
                form.field(inputs.isSecondDayBefore, rules.ofShift(2).isDayBefore),
            ]
        uneaten = form.field(inputs.isUneatenPaid, rules.isUneatenPaid)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        areRulesOpen = saved != nil || !errors.messages.isEmpty
        complaints = waiting == 0 ? nil : visit.trn(waiting, "%d complaint waits for an answer", "%d complaints wait for an answer")
        newYear = unchecked.map { Routes.address("/canteen/schools/{school}/year-change", $0) }
    }

    /// Streams the re-rendered portions to the open page whenever the school's orders change.
    static func live(_ visit: Visit, _ database: Database, _ pages: Pages) async throws -> AsyncStream<ServerEvent> {
        let school: SchoolRecord = try await database.read { try visit.school(.editMenu, in: $0) }
        guard let day = visit.query(CanteenInputs.day) else { throw Problem.notFound }
        let (stream, continuation) = AsyncStream.makeStream(of: ServerEvent.self, bufferingPolicy: .bufferingNewest(1))
        let task = Task {
            for await _ in CanteenNews.ordersChanged.changes(of: school.id, beginsNow: true) {
                let text = try? await database.read { tx -> String? in
                    // What the reader may see is decided anew each time.
                    guard
                        try Directory.decide(visit.viewer, .editMenu, about: .school(school.id), on: school.zone.day(of: Date()), in: tx)
                            == .allowed
                    else { return nil }
                    return pages.render(
                        try Portions(school: school, day: day, in: tx, visit), template: "requests/now", language: visit.language)
                }
                guard let text = text ?? nil else { break }
                continuation.yield(ServerEvent("portions", text))
            }
            continuation.finish()
        }
        continuation.onTermination = { _ in task.cancel() }
        return stream
    }
}
