import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The menu of any date (CA-01), at first of the first one that can be ordered:
/// what each of the reader's children eats, the other rations on request, and whom to ask (CA-10). Whoever
/// works at a school reads all that it serves.
struct MealsPage: Page {
    struct Kid: Encodable, Sendable, Equatable {
        let name: String
        let accent: String
        let purchases: String
        /// Nil for whom the bans are no business of (BY-05).
        let bans: String?
        let diet: String
    }

    /// What one child eats.
    struct Table: Encodable, Sendable, Equatable {
        let id: String
        /// Nil where there is one child only.
        let name: String?
        let accent: String
        let meals: [MealOnPage]
        /// His orders for which the menu has no meal.
        let unserved: [MealOnPage]
        /// Said where the menu has nothing for the child's class.
        let isNone: Bool
        /// Whether that is because the child's school has no menu for the day at all.
        let isWithoutMenu: Bool
        /// Said where the child's class has no lessons, while others have.
        let isDayOff: Bool
        /// Whether that is because the class has holidays of its own.
        let isOnHoliday: Bool
        /// Said where the reader's access to the child ends before the day.
        let isAfterRights: Bool
        /// Said where he will have left by the day.
        let isGone: Bool
        /// What the week's meals give him, drawn; nil where the menu does not say.
        let week: String?
        let links: Kid
        /// Until when his meals are ordered, where that differs between the children.
        let deadline: String?
        /// A sentence for each meal whose order has ended with his recent move to another shift.
        let endedOrders: [String]
    }

    /// Whom to ask about meals (CA-10).
    struct Contact: Encodable, Sendable, Equatable {
        let question: String
        let name: String
        let phone: String?
    }

    static let template = "meals/show"
    let title: String
    let section = "meals"
    let days: Pager
    let dayField: Field
    let kids: [Kid]
    let tables: [Table]
    let others: [MealOnPage]
    /// Whether the other rations are all there is to see.
    let isOthersOpen: Bool
    let isEmpty: Bool
    let noMenu: StateBlock
    let contacts: [Contact]
    let path: String
    /// Where it stands which diets wait for the nurse; nil for whoever is none.
    let diets: String?
    /// Until when the day's meals are ordered and cancelled; nil where the reader orders none, or each child has his own.
    let deadline: String?
    /// The next day with a menu, offered when today is closed.
    let nextDay: String?
    /// What is ordered in the week of the day; nil where nothing is served for the reader's children.
    let orders: WeekOfOrders?
}

extension MealsPage {
    /// The parameters of a page with children, whose rows tell of the last change to an order.
    static let query: any Inputs = CanteenInputs.day.and(OrderDone.query)

    init(for visit: Visit, children: [UUID]?, school chosen: UUID? = nil, _ database: Database) async throws {
        let asked: Day? = visit.query(CanteenInputs.day)
        let read = try await database.read(keepingPlans: true) { tx in
            try Reading(children, chosen, on: asked, for: visit, in: tx)
        }
        let day: Day = read.day
        orders = WeekOfOrders(read.ordered, showing: day, visit)
        title = visit.tr("Meals")
        days = Pager.ofMenuDays(visit, day, read.neighbours)
        dayField = .day("day", visit.tr("Another day"), value: day.iso)
        path = visit.path
        diets = visit.sections.contains("diets") ? "/canteen/diets/waiting" : nil
        kids = read.children.map { child in
            Kid(
                name: child.name?.given ?? child.pupilCode, accent: child.accent.rawValue,
                purchases: Routes.address("/canteen/children/{child}/purchases", child.id),
                bans: read.mayBan.contains(child.id) ? Routes.address("/canteen/children/{child}/bans", child.id) : nil,
                diet: Routes.address("/canteen/children/{child}/diet", child.id))
        }
        let deadlines = read.children.map { Self.deadline(of: $0, read, visit) }
        let different = Set(deadlines.compactMap { $0?.words })
        deadline = different.count == 1 ? different.first : nil
        let next = day == visit.today && deadlines.contains { $0?.isOpen == false } ? read.neighbours.after : nil
        nextDay = next.map { "\(visit.path)?day=\($0)" }
        let isBare: Bool = read.served.isEmpty && read.unserved.isEmpty
        tables = isBare ? [] : Self.tables(read, kids, deadlines.map { different.count > 1 ? $0?.words : nil }, visit)
        let own = Set(read.places.map(\.served.id))
        others = read.served.filter { !own.contains($0.id) }.map { MealOnPage($0.meal, saysRation: true, visit) }
        isOthersOpen = own.isEmpty
        isEmpty = read.served.isEmpty
        let reason: String =
            read.isWithdrawn
            ? visit.tr("It was withdrawn, and a new one is not published yet.")
            : visit.tr("The kitchen has not published one, or the school is closed.")
        noMenu = read.isDayOff ? .dayOff(visit) : .empty(visit.tr("No menu for this day"), reason)
        contacts = read.contacts.map { Contact(question: $0.question, name: $0.name, phone: $0.phone.isEmpty ? nil : $0.phone) }
    }

    /// Nil where there is nothing that the reader could order for the child, and on a day that has passed.
    private static func deadline(of child: ChildRecord, _ read: Reading, _ visit: Visit) -> (words: String, isOpen: Bool)? {
        guard read.day >= visit.today, read.mayOrder.contains(child.id), !read.afterRights.contains(child.id),
            let place = (read.places + read.unserved).first(where: { $0.child.id == child.id }), !place.isKeptHome,
            let rules = read.rules[child.schoolID]?.ofShift(place.shift)
        else { return nil }
        let zone = read.zones[child.schoolID] ?? visit.zone
        let (closes, isOpen) = (rules.closing(of: read.day, in: zone, visit), rules.isOpen(read.day, at: visit.now, in: zone))
        return (isOpen ? visit.tr("Order or cancel until %@", closes) : visit.tr("Ordering closed at %@", closes), isOpen)
    }

    private static func tables(_ read: Reading, _ kids: [Kid], _ deadlines: [String?], _ visit: Visit) -> [Table] {
        read.children.enumerated().map { index, child in
            let places = read.places.filter { $0.child.id == child.id }
            let isGone: Bool = read.gone.contains(child.id)
            let isDayOff: Bool =
                places.isEmpty && !isGone
                && read.calendars[child.schoolID]?.isDayOff(read.day, for: child.classID) == true
            let home: StayingHome? = read.calendars[child.schoolID]?.home(on: read.day, of: child.classID)
            let isAfterRights: Bool = read.mayOrder.contains(child.id) && read.afterRights.contains(child.id)
            let ended: [MealKind] = read.orders?.mealsEndedByMove(of: child.id, at: child.schoolID) ?? []
            let endedOrders: [String] = ended.map { meal in
                visit.tr("%@: the former class's order does not hold, because the new class learns in another shift.", visit.tr(meal.title))
            }
            let hasMenu: Bool = read.schoolsWithMenu.contains(child.schoolID)
            func row(of place: Place) -> MealOnPage {
                let isServed: Bool = places.contains { $0.meal == place.meal }
                let share: Money = isServed ? place.familyShare(among: places, read.coverage[child.id]) : .zero
                var meal: MealOnPage = MealOnPage(
                    place.served.meal, saysRation: false,
                    state: place.state(
                        read.day, read.rules[child.schoolID], share: share, hidesAbsence: read.hidesAbsence.contains(child.id), visit),
                    order: read.mayOrder.contains(child.id) && !isAfterRights
                        ? OrderButton(place, read.day, read.rules[child.schoolID], read.zones[child.schoolID] ?? visit.zone, visit)
                        : nil,
                    // What he must not eat is read by those who feed him, not by everybody who may read the menu.
                    diets: read.mayOrder.contains(child.id) ? place.diets : [], visit)
                meal.row = OrderDone.row(of: child.id, place.meal)
                meal.shares = isServed ? place.shares(visit) : nil
                meal.share = share == place.served.meal.price ? nil : visit.format.money(share)
                meal.done = OrderDone(place, read.day, meal.order, visit)
                meal.unservedNote = isServed ? nil : UnservedOrders.note(on: place, hasMenu: hasMenu, visit)
                return meal
            }
            let unserved: [Place] = read.unserved.filter { $0.child.id == child.id }
            return Table(
                id: "table-\(index)", name: read.children.count == 1 ? nil : child.name?.given ?? child.pupilCode,
                accent: child.accent.rawValue, meals: places.map(row), unserved: unserved.map(row),
                isNone: places.isEmpty && !isDayOff && !isGone && (hasMenu || unserved.isEmpty),
                isWithoutMenu: !hasMenu,
                isDayOff: isDayOff, isOnHoliday: isDayOff && home?.day.homePeriod?.kind == .holidays,
                isAfterRights: isAfterRights && !places.isEmpty, isGone: isGone, week: read.weeks[child.id]?.svg(id: "week-\(index)", visit),
                links: kids[index], deadline: deadlines[index], endedOrders: isGone ? [] : endedOrders)
        }
    }

    private struct Reading: Sendable {
        let children: [ChildRecord]
        let mayBan: Set<UUID>
        let mayOrder: Set<UUID>
        /// The children for whom the reader's rights end before the day.
        let afterRights: Set<UUID>
        /// Of whom the reader sees the meals, and not the notes of absence.
        let hidesAbsence: Set<UUID>
        /// Who will have left by the day.
        let gone: Set<UUID>
        let served: [MenuOfDay.Served]
        let schoolsWithMenu: Set<UUID>
        let day: Day
        /// Each child's own meals, with what is ordered.
        let places: [Place]
        let unserved: [Place]
        /// Whether one of the schools has lost its menu of the day, and has no other yet.
        let isWithdrawn: Bool
        let rules: [UUID: OrderRules]
        let zones: [UUID: SchoolZone]
        let neighbours: (before: Day?, after: Day?)
        let contacts: [SchoolContact]
        let weeks: [UUID: WeekOfFood]
        let ordered: [WeekOfOrders.Ordered]
        /// The orders of the day; nil without children.
        let orders: MealOrders?
        /// Of the children for whose meals the budget is still to pay.
        let coverage: [UUID: Coverage]
        /// By school, for the week of the day.
        let calendars: [UUID: MealCalendar]

        var isDayOff: Bool { !calendars.isEmpty && calendars.values.allSatisfy { $0.isDayOff(day) } }

        /// - Parameter askedDay: nil for the first day that the reader can order, or else today.
        init(_ asked: [UUID]?, _ chosen: UUID?, on askedDay: Day?, for visit: Visit, in tx: borrowing Transaction)
            throws
        {
            let viewer = visit.viewer
            // One look at the rights says what is to see, to ban and to order.
            let asks: [Permission] = [.seeMenu, .seeBans, .orderMeals, .seeMeals, .seeAbsenceNotes]
            let allowed: [[ChildRecord]] =
                try viewer.isPupil ? asks.map { _ in [] } : Directory.children(of: viewer, asks, at: visit.now, in: tx)
            let records: [ChildRecord] =
                if let asked {
                    try Directory.children(asked, in: tx)
                } else if viewer.isPupil {
                    try Directory.children([viewer.personID], in: tx)
                } else {
                    allowed[0]
                }
            let present = records.filter { !$0.hasLeft }
            // The menu is everybody's; a child's ration and orders are for whom his meals are open.
            var open = Set(viewer.isPupil ? [viewer.personID] : allowed[3].map(\.id))
            for child in asked ?? [] where !open.contains(child) {
                if try Directory.decide(viewer, .seeMeals, about: .child(child), on: visit.today, in: tx) == .allowed { open.insert(child) }
            }
            let own: [ChildRecord] = records.filter { open.contains($0.id) }
            hidesAbsence = Set(allowed[3].map(\.id)).subtracting(allowed[4].map(\.id))
            mayBan = records.isEmpty ? [] : Set(allowed[1].map(\.id))
            mayOrder = viewer.isPupil ? [viewer.personID] : Set(allowed[2].map(\.id))
            // Whoever works at a school and has no child there reads what his school serves.
            var usual: [UUID] = Self.schools(of: present)
            if usual.isEmpty {
                let own: [UUID] = try chosen.map { [$0] } ?? Directory.places(of: viewer, .seeMenu, in: tx).map(\.schoolID)
                if !own.isEmpty { usual = [try visit.school(among: own, in: tx)] }
            }
            let start: Day = askedDay ?? visit.today
            var kitchens = try KitchenWeek.of(usual, around: start, for: own.map(\.id), reader: viewer.personID, in: tx)
            let ordering: [ChildRecord] = own.filter { [mayOrder] in mayOrder.contains($0.id) && !$0.hasLeft }
            let day: Day = try askedDay ?? Self.firstOpenDay(for: ordering, kitchens, visit, in: tx) ?? visit.today
            afterRights = Set((kitchens.values.first?.rightsEnd ?? [:]).filter { $0.value < day }.keys)
            let hasMoves: Bool = kitchens.values.contains(where: \.hasMoves)
            let moves = try FamilyPlaces(of: own.filter { hasMoves || $0.hasLeft }.map(\.id), around: day, in: tx)
            // A leaver is named on his own page, and on the family's for the days on which he still ate at school.
            let children: [ChildRecord] = try own.map { try moves.placing($0, in: tx) }.filter { !$0.hasLeft || asked != nil }
            self.children = children
            let attending: [ChildRecord] = (records.map { one in children.first { $0.id == one.id } ?? one }).filter { !$0.hasLeft }
            let schools: [UUID] = attending.isEmpty ? usual : Self.schools(of: attending)
            kitchens.merge(try KitchenWeek.of(moves.schools.subtracting(kitchens.keys).sorted(), around: start, in: tx)) { $1 }
            let zones: [UUID: SchoolZone] = try Dictionary(
                uniqueKeysWithValues: schools.map { ($0, try Directory.zone(of: $0, in: tx)) })
            let served = try MenuOfDay.served(schools: schools, from: day, until: day, in: tx).compactMapValues { $0[day] }
            let calendars = kitchens.filter { schools.contains($0.key) }.mapValues(\.calendar)
            let eaters = try Eater.of(children, on: day, in: tx)
            gone = Set(eaters.filter(\.value.isAway).keys)
            let week: Week = try Week(of: children, eaters, moves, kitchens, around: day, today: visit.today, in: tx)
            let waiting: Set<UUID> = Set(schools.filter { kitchens[$0]?.waiting(from: visit.today).contains(day) == true })
            var places: [Place] = []
            var possible: [Place] = []
            if !children.isEmpty, !served.isEmpty || !waiting.isEmpty {
                let recorded: MealRecords = try MealRecords(of: children.map(\.id), at: schools, on: day, orders: week.orders[day], in: tx)
                for (school, own) in Dictionary(grouping: children, by: \.schoolID) {
                    let calendar: MealCalendar = calendars[school] ?? MealCalendar()
                    func all(of menu: [MenuOfDay.Served]) -> [Place] {
                        Places(of: own, school: school, on: day, served: menu, eaters: eaters, calendar: calendar, records: recorded).all
                    }
                    places += all(of: served[school] ?? [])
                    if waiting.contains(school) || served[school] != nil && day >= visit.today { possible += all(of: UnservedOrders.menu) }
                }
            }
            unserved = UnservedOrders.among(possible, besides: places, visit)
            isWithdrawn = !waiting.isEmpty
            coverage = try Self.coverage(of: places, on: day, in: tx)
            contacts = try Directory.schools(schools, in: tx).flatMap(\.contacts).filter(\.isAboutMeals)
            (self.day, self.calendars, self.places, rules) = (day, calendars, places, kitchens.mapValues(\.rules))
            self.zones = zones
            // The menu of a day off is not offered; it is shown only beside what was charged from it.
            self.served = schools.filter { school in calendars[school]?.isDayOff(day) != true || places.contains { $0.child.schoolID == school } }
                .flatMap { served[$0] ?? [] }
            weeks = week.food
            ordered = week.ordered
            orders = week.orders[day]
            schoolsWithMenu = Set(served.filter { !$0.value.isEmpty }.keys)
            // The nearest days on which any of the children's schools has a menu.
            let around = kitchens.values.map { $0.neighbours(of: day, today: visit.today) }
            neighbours = (before: around.compactMap(\.before).max(), after: around.compactMap(\.after).min())
        }

        /// Returns the children's schools, each once, in the order of the children.
        private static func schools(of children: [ChildRecord]) -> [UUID] {
            var seen: Set<UUID> = []
            return children.map(\.schoolID).filter { seen.insert($0).inserted }
        }

        private static func firstOpenDay(
            for children: [ChildRecord], _ kitchens: [UUID: KitchenWeek], _ visit: Visit, in tx: borrowing Transaction
        ) throws -> Day? {
            try children.compactMap { child -> Day? in
                let zone: SchoolZone = try Directory.zone(of: child.schoolID, in: tx)
                return kitchens[child.schoolID]?.firstOpenDay(for: child.classID, at: visit.now, in: zone)
            }.min()
        }

        private static func coverage(of places: [Place], on day: Day, in tx: borrowing Transaction) throws -> [UUID:
            Coverage]
        {
            var coverage: [UUID: Coverage] = [:]
            for (school, own) in Dictionary(grouping: places.filter(\.awaitsBudget), by: \.child.schoolID) {
                coverage.merge(try Coverage.of(own.map(\.child.id), at: school, on: day, in: tx)) { $1 }
            }
            return coverage
        }
    }

    /// The children's own meals from Monday to Friday, and on Saturday where one eats then.
    private struct Week {
        var food: [UUID: WeekOfFood] = [:]
        var ordered: [WeekOfOrders.Ordered] = []
        var orders: [Day: MealOrders] = [:]

        init(
            of children: [ChildRecord], _ eaters: [UUID: Eater], _ moves: FamilyPlaces, _ kitchens: [UUID: KitchenWeek],
            around day: Day, today: Day, in tx: borrowing Transaction
        ) throws {
            guard !children.isEmpty else { return }
            let calendars: [UUID: MealCalendar] = kitchens.mapValues(\.calendar)
            let waiting: [UUID: Set<Day>] = kitchens.mapValues { $0.waiting(from: today) }
            let schools = moves.schools.union(children.map(\.schoolID)).sorted()
            let served = try MenuOfDay.nutrition(schools: schools, from: day.monday, until: day.monday + 6, in: tx)
            let read = try MealOrders.ofDays(
                (0...6).map { day.monday + $0 }, of: children.map(\.id), at: schools, in: tx)
            orders = read.orders
            for child in children {
                var eaten: [Day: [PublishedMeal]] = [:]
                var meals: [Day: [MealKind]] = [:]
                var atHome: Set<Day> = []
                let seats: [Day: FamilyPlaces.Seat] = try moves.seats(of: child, eaters[child.id] ?? Eater(), in: tx)
                for (day, seat) in seats {
                    let standIn: [MenuOfDay.Served]? = waiting[seat.school]?.contains(day) == true ? UnservedOrders.menu : nil
                    guard let menu = served[seat.school]?[day] ?? standIn,
                        calendars[seat.school]?.isDayOff(day, for: seat.schoolClass) != true
                    else { continue }
                    let own: [PublishedMeal] = seat.eater.meals(of: menu).map(\.meal)
                    eaten[day] = served[seat.school]?[day] == nil ? nil : own
                    guard !own.isEmpty else { continue }
                    let isAway: Bool = read.away[child.id]?.contains(day) == true
                    let home: StayingHome? = calendars[seat.school]?.home(on: day, of: seat.schoolClass, pupil: child.id)
                    if home?.cooking == .forNobody { atHome.insert(day) }
                    meals[day] = own.map(\.kind).filter { meal in
                        guard !isAway, let order = read.orders[day]?[child.id, meal, at: seat.school] else { return false }
                        return order.isWanted && home?.atDeadline.keepsOrder(comes: order.comes) != false
                    }
                }
                let days = (0...5).map { day.monday + $0 }.filter { $0.weekday < 6 || eaten[$0] != nil }
                food[child.id] = WeekOfFood(days.map { WeekOfFood.OfDay($0, eaten[$0] ?? []) })
                let off: Set<Day> = Set(seats.filter { calendars[$1.school]?.isDayOff($0, for: $1.schoolClass) == true }.keys)
                ordered.append(WeekOfOrders.Ordered(child: child, meals: meals, atHome: atHome, daysOff: off, enrolled: Set(seats.keys)))
            }
        }
    }
}

extension SchoolContact {
    /// Whether it answers questions about what children eat: schools call it «Питание», «Качество питания», «Столовая».
    var isAboutMeals: Bool {
        let question = question.lowercased()
        return ["питани", "столов", "meal", "canteen"].contains { question.contains($0) }
    }
}
