import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// How many portions a period at home would take off, and for which days it comes too late: a fragment of Journal's preview (HM-3).
struct HomePortions: Encodable, Sendable {
    struct Query: Inputs {
        let first = Input.day("first").optional
        let last = Input.day("last").optional
        let classes = Input.identifier("class").many
        let shift = Input.whole("shift", in: 1...9).optional
        let pupil = Input.identifier("pupil").optional
        let kind = Input.choice("kind", of: HomePeriodKind.allCases).optional
    }

    /// The pupils and days of the period.
    private struct Asked: Sendable {
        let days: ClosedRange<Day>
        let classes: [UUID]
        let shift: Int?
        let pupil: UUID?
        /// Holidays are days off, on which nothing is cooked however late they are entered.
        let isHolidays: Bool
    }

    private struct Count: Sendable {
        var off: [MealKind: Int] = [:]
        /// The portions that are cooked already, by day.
        var late: [Day: Int] = [:]
    }

    static let query: Query = Query()
    /// How many days are counted ahead of today or of a later first day, and how many back.
    private static let reach: Int = 31

    let sentences: [String]
    let tooLate: String?

    /// Answers with nothing for a school that serves no meals, and for a query that names no days or no pupils.
    static func answer(_ visit: Visit, _ database: Database, _ pages: Pages) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        guard
            let (first, last, classes, shift, pupil, kind) = try? visit.queryReader.read(
                query.first, query.last, query.classes, query.shift, query.pupil, query.kind)
        else { throw Problem.badRequest }
        var text: String?
        if let first, let last, !classes.isEmpty || pupil != nil {
            guard first <= last else { throw Problem.badRequest }
            let end: Day = min(last, max(first, visit.today) + (reach - 1))
            let start: Day = max(first, min(end, visit.today) - reach)
            let asked: Asked = Asked(
                days: start...end, classes: Set(classes).sorted(), shift: shift, pupil: pupil, isHolidays: kind == .holidays)
            let count: Count? = try await database.read { try Self.count(asked, at: school, now: visit.now, in: $0) }
            text = count.flatMap { count in
                let counted: ClosedRange<Day>? = start == first && end == last ? nil : asked.days
                return pages.render(HomePortions(count, counted, visit), template: "requests/home-portions", language: visit.language)
            }
        }
        return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
    }

    /// - Parameter counted: the days that were counted, if the period is longer.
    private init(_ count: Count, _ counted: ClosedRange<Day>?, _ visit: Visit) {
        let meals: [String] = MealKind.allCases.compactMap { meal in count.off[meal].map { "\(visit.tr(meal.title).lowercased()) — \($0)" }
        }
        let off: String =
            meals.isEmpty ? visit.tr("No ordered portion goes off.") : visit.tr("Portions that go off: %@.", meals.joined(separator: ", "))
        let limit: String? = counted.map {
            visit.tr("Only the days from %@ to %@ are counted.", visit.format.date($0.lowerBound), visit.format.date($0.upperBound))
        }
        sentences = [off] + [limit].compactMap(\.self)
        let days: String = visit.format.list(of: count.late.keys.sorted())
        let cooked: Int = count.late.values.reduce(0, +)
        tooLate = cooked == 0 ? nil : visit.tr("It is too late for %@: ordering has closed. Portions that stay cooked: %@.", days, cooked)
    }

    /// - Returns: nil for a school that serves no meals.
    private static func count(_ asked: Asked, at school: UUID, now: Date, in tx: borrowing Transaction) throws -> Count? {
        let stays: [Stay] = try stays(asked, at: school, in: tx)
        let hasMenus: Bool = try tx.first("select exists (select from menu where school_id = \(school))", as: Bool.self) ?? false
        guard hasMenus, let record = try Directory.school(school, in: tx), record.has(module: "canteen") else { return nil }
        let first: Day = asked.days.lowerBound
        let last: Day = asked.days.upperBound
        let calendar: MealCalendar = try MealCalendar.of(school, from: first, through: last, in: tx)
        // A coming day is counted before its menu is written, since standing orders hold for it.
        let days: [Day] = asked.days.filter { calendar.hasMeals($0) && ($0 >= record.zone.day(of: now) || calendar.served.contains($0)) }
        let pupils: [ChildRecord] = try Directory.children(Set(stays.map(\.pupil)).sorted(), in: tx)
        guard let day = days.first, !pupils.isEmpty else { return Count() }
        let rules: OrderRules = try OrderRules.of(school, in: tx)
        let menus: [Day: [MenuOfDay.Served]] = try MenuOfDay.served(school: school, from: first, until: last, in: tx)
        let eaters: [UUID: Eater] = try Eater.of(pupils, on: day, in: tx)
        let (orders, away) = try MealOrders.ofDays(days, of: pupils.map(\.id), at: [school], in: tx)
        var count: Count = Count()
        for day in days {
            var mealsOf: [Eater: [MealKind]] = [:]
            for eater in Set(eaters.values) { mealsOf[eater] = menus[day].map { eater.meals(of: $0).map(\.meal.kind) } }
            for (schoolClass, own) in Dictionary(grouping: stays.filter { $0.includes(day) }, by: \.schoolClass) {
                let shift: Int = calendar.schoolDays.shift(of: schoolClass, on: day)
                guard shift == asked.shift ?? shift, !calendar.isDayOff(day, for: schoolClass) else { continue }
                let goesOff: Bool = asked.isHolidays || rules.ofShift(shift).isOpen(day, at: now, in: record.zone)
                for pupil in own.map(\.pupil) where away[pupil]?.contains(day) != true {
                    let cooking: StayingHome.Cooking = calendar.home(on: day, of: schoolClass, pupil: pupil)?.atDeadline ?? .asOrdered
                    for meal in eaters[pupil].flatMap({ mealsOf[$0] }) ?? MealKind.allCases {
                        guard let order = orders[day]?[pupil, meal, at: school], order.isWanted, cooking.keepsOrder(comes: order.comes)
                        else { continue }
                        if goesOff { count.off[meal, default: 0] += 1 } else { count.late[day, default: 0] += 1 }
                    }
                }
            }
        }
        return count
    }

    private struct Stay {
        let pupil: UUID
        let schoolClass: UUID
        let from: Day?
        let until: Day?

        func includes(_ day: Day) -> Bool { (from ?? day) <= day && day <= (until ?? day) }
    }

    /// Reads the stays of the pupil, or else of the classes.
    ///
    /// - Throws: «not found» if a class or the pupil is not of this school.
    private static func stays(_ asked: Asked, at school: UUID, in tx: borrowing Transaction) throws -> [Stay] {
        let classes: [ClassRecord] = try Directory.classes(asked.classes, in: tx)
        guard classes.count(where: { $0.schoolID == school }) == asked.classes.count else { throw Problem.notFound }
        let who: SQL = if let pupil = asked.pupil { "person_id = \(pupil)" } else { "class_id = any(\(asked.classes))" }
        let rows: [(UUID, UUID, Day?, Day?)] = try tx.rows(
            "select person_id, class_id, from_on, until_on from \(Directory.allStays) s where school_id = \(school) and \(who)",
            as: UUID.self, UUID.self, Day?.self, Day?.self)
        guard asked.pupil == nil || !rows.isEmpty else { throw Problem.notFound }
        return rows.map { Stay(pupil: $0.0, schoolClass: $0.1, from: $0.2, until: $0.3) }.filter { asked.days.contains(where: $0.includes) }
    }
}
