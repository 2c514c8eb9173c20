import Directory
import Foundation
import Kernel
import Postgres

/// The coverage of pupils by hot meals in a month, at one school or at all schools of a municipality (CT-4).
struct HotMeals: Sendable {
    /// The rows of section 1.4 of the form ОО-2.
    enum Grades: String, Sendable, CaseIterable {
        case primary = "1-4"
        case middle = "5-9"
        case senior = "10-11"
    }

    struct Counts: Sendable, Equatable {
        var enrolled: Int = 0
        /// Those with hot meals who have a category of free meals.
        var withBenefit: Int = 0
        var onlyBreakfast: Int = 0
        var onlyLunch: Int = 0
        var both: Int = 0

        var fed: Int { onlyBreakfast + onlyLunch + both }
        /// The columns 3 to 7 of the form.
        var columns: [Int] { [fed, withBenefit, onlyBreakfast, onlyLunch, both] }

        static func + (left: Counts, right: Counts) -> Counts {
            Counts(
                enrolled: left.enrolled + right.enrolled, withBenefit: left.withBenefit + right.withBenefit,
                onlyBreakfast: left.onlyBreakfast + right.onlyBreakfast, onlyLunch: left.onlyLunch + right.onlyLunch,
                both: left.both + right.both)
        }
    }

    struct School: Sendable {
        let id: UUID
        let name: String
        /// Nil if the school sold nothing in the month, as it may have fed its pupils without Zvonok.
        let counts: [Grades: Counts]?

        var total: Counts? { counts?.values.reduce(Counts(), +) }
    }

    let organisation: SchoolRecord
    let month: Month
    let schools: [School]

    /// The total of the schools that have data; nil if none has.
    var total: Counts? { schools.contains { $0.counts != nil } ? schools.compactMap(\.total).reduce(Counts(), +) : nil }

    func counts(of grades: Grades) -> Counts { schools.compactMap { $0.counts?[grades] }.reduce(Counts(), +) }
}

extension HotMeals {
    /// Reads all schools by the same number of statements, however many there are (CT-8).
    ///
    /// A municipality has the schools of the month's last day, or of today while the month runs.
    init(of organisation: SchoolRecord, month: Month, today: Day, in tx: borrowing Transaction) throws {
        let day: Day = min(month.last, today)
        let records: [SchoolRecord] =
            organisation.isMunicipality
            ? try Directory.teachingSchools(ofMunicipality: organisation.id, during: day...day, in: tx)
                .filter { !$0.isClosed(on: month.first) } : [organisation]
        let selling: [UUID] = try tx.rows(
            """
            select s.id from unnest(\(records.map(\.id))::uuid[]) s (id)
            where exists (
                    select from sale
                    where school_id = s.id and day between \(month.first) and \(month.last) and state = 'completed' offset 0)
                or exists (
                    select from cash_sale
                    where school_id = s.id and day between \(month.first) and \(month.last) and undone_at is null offset 0)
            """, as: UUID.self)
        var counts: [UUID: [Grades: Counts]] = Dictionary(selling.map { ($0, [:]) }, uniquingKeysWith: { $1 })
        for (school, grades, found) in try Self.count(at: selling, in: month, tx) { counts[school]?[grades] = found }
        self.organisation = organisation
        self.month = month
        schools = records.map { School(id: $0.id, name: $0.name, counts: counts[$0.id]) }
    }

    private static func count(at schools: [UUID], in month: Month, _ tx: borrowing Transaction) throws -> [(UUID, Grades, Counts)] {
        try tx.records(
            """
            select school_id, grades, count(*) as enrolled,
                count(*) filter (where (breakfast or lunch) and exists (
                    select from entitled e
                    where e.person_id = fed.person_id and e.school_id = fed.school_id and e.kind <> 'home'
                        and e.from_on <= \(month.last) and e.until_on >= \(month.first) offset 0)) as with_benefit,
                count(*) filter (where breakfast and not lunch) as only_breakfast,
                count(*) filter (where lunch and not breakfast) as only_lunch, count(*) filter (where breakfast and lunch) as with_both
            from (
                select pupil.school_id, pupil.person_id,
                    case when pupil.grade <= 4 then '1-4' when pupil.grade <= 9 then '5-9' else '10-11' end as grades,
                    \(had([.breakfast, .secondBreakfast], in: month)) as breakfast, \(had([.lunch], in: month)) as lunch
                from (
                    select school_id, person_id, max(grade) as grade from stay_with_grade
                    where school_id = any(\(schools)::uuid[]) and coalesce(until_on, 'infinity') >= \(month.last)
                        and (from_on is null or from_on <= \(month.last))
                    group by school_id, person_id
                ) pupil offset 0
            ) fed
            group by school_id, grades
            """
        ) { row in
            let counts = try Counts(
                enrolled: row["enrolled"], withBenefit: row["with_benefit"], onlyBreakfast: row["only_breakfast"],
                onlyLunch: row["only_lunch"], both: row["with_both"])
            return try (row["school_id"], Grades(rawValue: row["grades"]) ?? .senior, counts)
        }
    }

    /// Returns the condition that `pupil` had one of these meals at his school, and did not get all of its price back.
    ///
    /// The search stops at his first such meal. A sale that was stored without portions names only its first meal.
    private static func had(_ kinds: [MealKind], in month: Month) -> SQL {
        let meals: [String] = kinds.map(\.rawValue)
        return """
            (exists (
                select from (
                    select id, school_id, state, meal, portions, amount_kopecks from sale
                    where person_id = pupil.person_id and day between \(month.first) and \(month.last) offset 0
                ) s
                cross join lateral jsonb_array_elements(coalesce(s.portions, jsonb_build_array(jsonb_build_object('meal', s.meal))))
                    with ordinality as sold (portion, place)
                where s.school_id = pupil.school_id and s.state = 'completed' and s.meal is distinct from 'buffet'
                    and case when sold.portion ->> 'meal' = any(\(meals)::text[]) then not (
                        select coalesce(sum(r.amount_kopecks) >= s.amount_kopecks, false) or coalesce(sum((
                            select sum(l.amount) from jsonb_to_recordset(r.lines) as l (line integer, amount bigint)
                            where l.line = sold.place - 1
                        )) >= (sold.portion ->> 'price')::bigint * (sold.portion ->> 'quantity')::bigint, false)
                        from attempt a join known_refund r on r.charge_id = a.charge_id where a.sale_id = s.id
                    ) else false end
                offset 0)
            or exists (
                select from cash_sale c cross join lateral jsonb_array_elements(c.portions) as sold (portion)
                where c.person_id = pupil.person_id and c.day between \(month.first) and \(month.last) and c.school_id = pupil.school_id
                    and c.undone_at is null and sold.portion ->> 'meal' = any(\(meals)::text[])
                offset 0))
            """
    }
}
