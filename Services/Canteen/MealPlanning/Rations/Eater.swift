import Directory
import Foundation
import Kernel
import Postgres

/// The facts about a child that decide which of a menu's rations the child eats.
struct Eater: Sendable, Hashable {
    /// The rations chosen for the child, for his category, for his subsidy and for his class, in this order of precedence.
    var rations: [String] = []
    var shift: String?
    var grade: Int?
    /// The meals that the child's free-meal categories pay for.
    var covered: Set<MealKind> = []
    /// Whether the school's kitchen does not cook for him on the day: he has left by then, or eats at another school.
    var isAway: Bool = false
    /// The days of the same week on which other choices hold for the child, his category, his subsidy or his class.
    var otherDays: [Day: Eater] = [:]

    /// Returns the meals of the child's ration and shift in the order of the day; empty if the menu has none.
    func meals(of served: [MenuOfDay.Served]) -> [MenuOfDay.Served] {
        guard let ration = ration(among: served.map(\.meal.ration)) else { return [] }
        let own = served.filter { $0.meal.ration == ration }
        let shift = own.contains { $0.meal.shift == self.shift } ? self.shift : own.first?.meal.shift
        return own.filter { $0.meal.shift == shift }.inOrderOfDay
    }

    /// Returns the first chosen ration among `names`; else the one for the child's grade; else one for everybody.
    private func ration(among names: [String]) -> String? {
        if let said = rations.first(where: names.contains) { return said }
        let known = names.map { (name: $0, meaning: RationName.of($0)) }.filter { !$0.meaning.isForFew }
        let ofGrade = known.first { ration in grade.map { ration.meaning.grades?.contains($0) ?? false } ?? false }
        return (ofGrade ?? known.first { $0.meaning.grades == nil })?.name
    }
}

extension Eater {
    /// Returns each child's `Eater` on a day, by child id.
    ///
    /// His class is that of his `DiningPlace`, if that is at the same school.
    ///
    /// - Parameter classOf: each child's class on that day, which names the school; a child missing from it is asked about at the
    ///   school of his record.
    static func of(
        _ children: [ChildRecord], classes classOf: [UUID: ClassRecord] = [:], on day: Day, in transaction: borrowing Transaction
    ) throws -> [UUID: Eater] {
        guard !children.isEmpty else { return [:] }
        func classID(_ child: ChildRecord) -> UUID? { classOf[child.id]?.id ?? child.classID }
        func school(_ child: ChildRecord) -> UUID { classOf[child.id]?.schoolID ?? child.schoolID }
        // Staff eat what the eldest pupils do.
        func grade(_ child: ChildRecord) -> Int? {
            child.isStaff ? 11 : (classOf[child.id]?.name ?? child.className)?.grade
        }
        let grades = Dictionary(children.map { ($0.id, grade($0)) }, uniquingKeysWith: { $1 })
        let rows: [Stored] = try transaction.records(
            """
            select child.id, own.ration as own_ration, (\(KnownSubsidy.rations(on: day))) as subsidy_rations,
                home.ration as class_ration, home.shift, coalesce(held.rations, '[]') as category_rations, held.meals as covered,
                \(FormerRation.list(ofChild: "child.id", from: day.monday)) as former_own,
                \(FormerRation.list(ofClass: "here.class_id", from: day.monday)) as former_of_class,
                here.class_id, child.school_id, year.school_id is not null as is_in_coming_year,
                case when here.class_id is distinct from child.class_id
                    then (select grade from stay_with_grade where class_id = here.class_id limit 1) end as grade,
                coalesce(place.school_id <> child.school_id, child.needs_stay and exists (
                    select from \(Directory.allStays) s where s.person_id = child.id and s.until_on < \(day) offset 0)) as is_away
            from unnest(\(children.map(\.id)), \(children.map(classID)), \(children.map(school)),
                \(children.map { $0.hasLeft || $0.classID != nil })) as child (id, class_id, school_id, needs_stay)
            left join lateral \(DiningPlace.row(of: "child.id", on: "\(day)")) place on true
            cross join lateral (
                select case when place.school_id = child.school_id then place.class_id else child.class_id end
            ) here (class_id)
            left join (
                select distinct school_id from \(Directory.comingPlaces) y
                where y.school_id = any(\(Set(children.map(school)).sorted())) and y.day <= \(day)
            ) year on year.school_id = child.school_id
            left join child_ration own on own.person_id = child.id
            left join class_ration home on home.class_id = here.class_id
            left join (
                select e.person_id, e.school_id, array_agg(m.meal) as meals,
                    jsonb_agg(\(FormerRation.choices(ofTitle: "e.category_title", at: "e.school_id", from: day.monday))
                        order by cardinality(e.category_meals) desc, e.category_id) filter (where e.kind = 'document') as rations
                from \(EntitledAtMeals.rows(of: children.map(\.id), on: day)) e cross join unnest(e.category_meals) as m (meal)
                where e.kind <> 'home' group by e.person_id, e.school_id
            ) held on held.person_id = child.id and held.school_id = child.school_id
            """, as: Stored.self)
        var coming: [UUID: ComingRations] = [:]
        for school in Set(rows.compactMap(\.comingSchool)) {
            coming[school] = try ComingRations(at: school, in: transaction)
        }
        let present: [UUID: Int?] = Dictionary(children.map { ($0.id, $0.className?.grade) }) { $1 }
        var eaters: [UUID: Eater] = [:]
        for var row in rows {
            let grade: Int? = row.grade ?? grades[row.child] ?? nil
            if let schoolClass = row.schoolClass, let rations = row.comingSchool.flatMap({ coming[$0] }) {
                row.ofClass = rations.ofClasses[schoolClass]?.ration
                row.shift = rations.ofClasses[schoolClass]?.shift
                if ComingRations.isOutgrown(row.own ?? "", from: present[row.child] ?? nil, to: grade) { row.own = nil }
            }
            eaters[row.child] = row.eaterWithWeek(on: day, grade: grade)
        }
        return eaters
    }

    private struct Stored: Record {
        let child: UUID
        var own: String?
        let ofCategories: [DatedRation]
        let ofSubsidies: [DatedRation]
        var ofClass: String?
        var shift: String?
        let covered: Set<MealKind>
        let schoolClass: UUID?
        /// The grade of that class, unless it is the class that was asked about.
        let grade: Int?
        /// The school, if its scheduled change of year holds on the day.
        let comingSchool: UUID?
        let isAway: Bool
        let formerOwn: [FormerRation]
        let formerOfClass: [FormerRation]

        init(row: DatabaseRow) throws {
            child = try row["id"]
            own = try row["own_ration"]
            ofCategories = try row["category_rations", as: JSON<[DatedRation]>.self].value
            ofSubsidies = try row["subsidy_rations", as: JSON<[DatedRation]>.self].value
            ofClass = try row["class_ration"]
            shift = try row["shift"]
            covered = try Set((row["covered", as: [String]?.self] ?? []).compactMap(MealKind.init))
            schoolClass = try row["class_id"]
            grade = try row["grade"]
            comingSchool = try row["is_in_coming_year", as: Bool.self] ? row["school_id", as: UUID.self] : nil
            isAway = try row["is_away"]
            formerOwn = try row["former_own", as: JSON<[FormerRation]>.self].value
            formerOfClass = try row["former_of_class", as: JSON<[FormerRation]>.self].value
        }

        func eaterWithWeek(on day: Day, grade: Int?) -> Eater {
            var found: Eater = eater(on: day, grade: grade)
            let isReplaced: Bool = (ofCategories + ofSubsidies).contains { !$0.former.isEmpty }
            guard isReplaced || !formerOwn.isEmpty || !formerOfClass.isEmpty else { return found }
            let week: [(Day, Eater)] = (0...6).map { day.monday + $0 }.map { ($0, eater(on: $0, grade: grade)) }
            found.otherDays = Dictionary(week.filter { $0.1 != found }) { $1 }
            return found
        }

        private func eater(on day: Day, grade: Int?) -> Eater {
            var own: String? = self.own
            var ofClass: String? = self.ofClass
            var shift: String? = self.shift
            if let former = FormerRation.holding(on: day, among: formerOwn) { own = former.ration }
            if let former = FormerRation.holding(on: day, among: formerOfClass) { (ofClass, shift) = (former.ration, former.shift) }
            let ofSubsidy: String? = ofSubsidies.compactMap { $0.ration(on: day) }.first
            let chosen: [String?] = [own] + ofCategories.map { $0.ration(on: day) } + [ofSubsidy, ofClass]
            return Eater(rations: chosen.compactMap(\.self), shift: shift, grade: grade, covered: covered, isAway: isAway)
        }
    }

    static func of(_ child: ChildRecord, on day: Day, in transaction: borrowing Transaction) throws -> Eater {
        try of([child], on: day, in: transaction)[child.id] ?? Eater()
    }
}

extension [MenuOfDay.Served] {
    /// The meals sorted from breakfast on, whatever the order in which the kitchen wrote them.
    var inOrderOfDay: [MenuOfDay.Served] {
        enumerated().sorted { ($0.element.meal.kind.position, $0.offset) < ($1.element.meal.kind.position, $1.offset) }.map(\.element)
    }
}
