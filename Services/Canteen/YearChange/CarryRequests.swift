import Events
import Foundation
import Kernel
import Postgres

/// Updates classes' standing meal orders when the school year changes.
///
/// Orders are stored by child and follow the child, except a class's order for a meal that is free by grade. That order
/// ends for a child who outgrows the free meal, or the family would pay for what it never ordered. It begins for a
/// child who gains a free meal that most of the class's former pupils had. A family's own order is never changed.
struct CarryRequests {
    let change: YearChangeChanged
    /// Each class's grade, by class id.
    let grades: [UUID: Int]
    /// The first day in the new classes.
    let day: Day

    private struct Word: Hashable {
        let child: UUID
        let meal: MealKind
    }

    /// Ends and begins the standing orders; running it again adds only what new pupil moves require.
    ///
    /// - Parameter first: the first day affected; past days keep their orders.
    func run(from first: Day, in tx: borrowing Transaction, at now: Date) throws {
        let school = change.schoolID
        let children = change.pupils.map(\.personID)
        let byGrade = try MealCategory.all(of: school, in: tx).filter { $0.kind == .grade }
        guard !byGrade.isEmpty else { return }
        // The old year's category may have ended with it, and the new one's rate may begin only in September.
        let former = byGrade.filter { ($0.validUntil ?? day) > day - 183 }
        let coming = byGrade.filter { ($0.validUntil ?? first) >= first }
        func free(_ categories: [MealCategory], in schoolClass: UUID?) -> Set<MealKind> {
            guard let grade = schoolClass.flatMap({ grades[$0] }) else { return [] }
            return Set(categories.filter { $0.grades.contains(grade) }.flatMap(\.meals))
        }
        func words(_ query: SQL) throws -> Set<Word> {
            try Set(
                tx.rows(query, as: UUID.self, String.self).compactMap { child, meal in
                    MealKind(rawValue: meal).map { Word(child: child, meal: $0) }
                })
        }
        let standing: SQL = "meal_wish where person_id = any(\(children)) and school_id = \(school) and side = 'class' and is_standing"
        let wanted = try words(
            """
            select person_id, meal from (
                select distinct on (person_id, meal) person_id, meal, is_wanted from \(standing) and from_on < \(day)
                order by person_id, meal, from_on desc
            ) latest where is_wanted
            """)
        let settled = try words("select person_id, meal from \(standing) and from_on >= \(day)")
        let byDocument = try words(
            """
            select e.person_id, m.meal from entitled e join meal_category c on c.id = e.category_id cross join unnest(c.meals) as m (meal)
            where e.person_id = any(\(children)) and e.school_id = \(school) and e.kind = 'document'
                and e.until_on >= \(first) and e.from_on <= \(max(first, Day(year: day.year, month: 9, day: 1) ?? first))
            """)
        let classmates = Dictionary(grouping: change.pupils, by: \.fromClassID)
        var said: [(word: Word, isWanted: Bool)] = []
        for step in change.pupils where step.toClassID != nil && step.toClassID != step.fromClassID {
            let had = free(former, in: step.fromClassID)
            let has = free(coming, in: step.toClassID)
            for meal in had.symmetricDifference(has) {
                let word = Word(child: step.personID, meal: meal)
                guard !settled.contains(word) else { continue }
                if had.contains(meal) {
                    if wanted.contains(word), !byDocument.contains(word) { said.append((word, false)) }
                } else if !wanted.contains(word) {
                    let before = classmates[step.toClassID] ?? []
                    if before.count(where: { wanted.contains(Word(child: $0.personID, meal: meal)) }) * 2 > before.count {
                        said.append((word, true))
                    }
                }
            }
        }
        try tx.execute(
            """
            insert into meal_wish (person_id, school_id, meal, side, from_on, is_standing, is_wanted, said_by, said_at)
            select child, \(school), meal, 'class', \(first), true, wanted, \(change.changeID), \(now)
            from unnest(\(said.map(\.word.child))::uuid[], \(said.map(\.word.meal.rawValue))::text[], \(said.map(\.isWanted))::boolean[])
                as said (child, meal, wanted)
            order by child, meal on conflict do nothing
            """)
    }

    /// Deletes the standing orders that an undone change of year made; those that a teacher has replaced since stay.
    static func takeBack(_ change: UUID, at school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from meal_wish where school_id = \(school) and is_standing and said_by = \(change)")
    }
}
