import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// A caterer's first page: a day's portions at all his schools, by dish and by school, and the missing menus (CT-6, CT-10).
struct CatererPortionsPage: Page {
    struct Dish: Encodable, Sendable, Equatable {
        let name: String
        let portions: Int
        /// Nil if some yield is not a weight.
        let kilograms: String?
    }

    struct Meal: Encodable, Sendable, Equatable {
        let title: String
        let portions: Int
        let dishes: [Dish]
    }

    struct SchoolRow: Encodable, Sendable, Equatable {
        let name: String
        /// The portions of all meals; nil if they are unknown.
        let portions: Int?
        /// The portions of each meal, or the reason why there are none.
        let summary: String
        let diets: [String]
        /// Says that ordering was still open at the count.
        let openUntil: String?
    }

    static let template: String = "portions/caterer"
    let title: String
    let section: String = "caterer"
    let day: String
    let days: Pager
    let meals: [Meal]
    let table: DishesBySchool
    let file: String
    let diets: [String]
    let schools: [SchoolRow]
    /// The schools that need a menu for the day and have none. The sums lack them.
    let missingMenus: String?
    /// The other schools that the sums lack.
    let lacking: String?
    /// When the oldest of the counts was made.
    let counted: String?
    let nothing: StateBlock
}

extension CatererPortionsPage {
    init(of caterer: UUID, for visit: Visit, in tx: borrowing Transaction) throws {
        let admitted: AdmittedDays = try AdmittedDays(of: caterer, in: tx)
        let mealDays: [(Day, Bool)] = try Self.mealDays(admitted, at: visit.now, in: tx)
        let shown: Day = visit.query(CanteenInputs.day) ?? mealDays.first { $0.1 }?.0 ?? visit.today + 1
        let own: [SchoolRecord] = admitted.schools(on: shown)
        let stored: [UUID: PortionDay] = try PortionDay.of(own, at: visit.now, on: { _ in shown }, in: tx)
        let counts: [PortionDay] = own.compactMap { stored[$0.id] }
        func diets(of school: SchoolRecord) -> [DietCount] {
            shown < school.zone.day(of: visit.now) ? [] : stored[school.id]?.diets ?? []
        }
        title = visit.tr("Portions")
        day = shown.iso
        days = Pager.ofMenuDays(visit, shown, (before: mealDays.last { $0.0 < shown }?.0, after: mealDays.first { $0.0 > shown }?.0))
        meals = PortionDay.sum(counts.flatMap(\.meals)).map { meal in
            let dishes: [Dish] = meal.dishes.map { dish in
                Dish(name: dish.name, portions: dish.portions, kilograms: dish.grams.map { CookingTotals.kilograms($0, visit) })
            }
            return Meal(title: visit.tr(meal.kind.title), portions: meal.portions, dishes: dishes)
        }
        self.diets = DietCount.sum(own.flatMap(diets)).map { $0.words(visit) }
        table = DishesBySchool(own, stored, visit) { Self.summary(of: stored[$0.id], at: $0, on: shown, visit) }
        file = Routes.address("/canteen/caterers/{caterer}/portions.xlsx", caterer, query: ["day": shown])
        schools = own.map { school in
            let count: PortionDay? = stored[school.id]
            return SchoolRow(
                name: school.name, portions: count?.portions, summary: Self.summary(of: count, at: school, on: shown, visit),
                diets: diets(of: school).map { $0.words(visit) }, openUntil: count.flatMap { Self.openUntil($0, at: school, visit) })
        }
        missingMenus = own.filter { stored[$0.id]?.state == .noMenu }.listedNames
        lacking = own.filter { stored[$0.id] == nil }.listedNames
        counted = counts.countedWords(visit)
        nothing = .empty(
            visit.tr("No school on this day"), visit.tr("A school appears here for the days for which its director admits you."))
    }

    /// Returns the days with meals in their order, each with whether it is after today at some school.
    ///
    /// The schools' calendars are not read. So a day that awaits its count has meals if it is a weekday, or has or had a menu.
    private static func mealDays(_ admitted: AdmittedDays, at now: Date, in tx: borrowing Transaction) throws -> [(Day, Bool)] {
        let feeding: [UUID] = admitted.schools.filter { $0.has(module: "canteen") }.map(\.id)
        let same: SQL = "school_id = admitted.school_id and day = coming.day offset 0"
        return try tx.rows(
            """
            select own.day, bool_or(own.day > admitted.today) as is_coming from \(admitted.table(at: now))
            cross join lateral (
                select day from portion_day where school_id = admitted.school_id and state <> 'dayOff'
                union all
                select coming.day from (
                    select admitted.today + ahead from generate_series(0, \(CountPortions.daysAhead)::int) ahead) coming (day)
                where admitted.school_id = any(\(feeding)) and not exists (select from portion_day where \(same))
                    and (extract(isodow from coming.day) <= 5 or exists (select from menu where \(same))
                        or exists (select from withdrawn_menu where \(same)))
            ) own
            where own.day between admitted.first_on and admitted.last_on group by own.day order by own.day
            """, as: Day.self, Bool.self)
    }

    /// Returns the dishes by school as a file.
    func xlsx(_ visit: Visit) throws -> Answer {
        let name: String = "\(visit.tr("Dishes by school")) \(day)"
        let isOpen: Bool = schools.contains { $0.openUntil != nil }
        let notes: [String?] = [name, counted, isOpen ? visit.tr("Some schools can still change their orders.") : nil]
        return .download(try table.sheet(notes: notes.compactMap(\.self), visit).xlsx(), name: "\(name).xlsx", type: Spreadsheet.type)
    }

    private static func summary(of count: PortionDay?, at school: SchoolRecord, on day: Day, _ visit: Visit) -> String {
        let today: Day = school.zone.day(of: visit.now)
        if count == nil, school.has(module: "canteen"), day >= today, day <= today + CountPortions.daysAhead {
            return visit.tr("Portions are being counted. Look again in a few minutes.")
        }
        if count?.state == .noMenu { return visit.tr("no menu") }
        guard let count, count.state == .counted else { return count.menuWords(visit) }
        guard !count.meals.isEmpty else { return day < today ? visit.tr("Nobody ordered") : visit.tr("Nobody has ordered yet") }
        return count.meals.map { "\(visit.tr($0.kind.title)): \($0.portions)" }.joined(separator: ", ")
    }

    private static func openUntil(_ count: PortionDay, at school: SchoolRecord, _ visit: Visit) -> String? {
        guard let closesAt = count.closesAt, count.countedAt < closesAt else { return nil }
        let date: String = visit.format.date(school.zone.day(of: closesAt))
        return visit.tr("May change until %@, %@", date, school.zone.timeOfDay(of: closesAt).text)
    }
}
