import Events
import Foundation
import Kernel
import Postgres

/// Updates classes' standing meal orders when the school year changes.
///
/// Orders are stored by child and follow the child; one for a meal that is free no more lapses by itself. A class's
/// order begins for a child who gains a free meal that most of the class's former pupils had, unless the class has
/// prepared its own request. A family's order is never changed.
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

    /// Begins the standing orders; running it again adds only what new pupil moves require.
    ///
    /// - Parameter first: the first day affected; past days keep their orders.
    func run(from first: Day, in tx: borrowing Transaction, at now: Date) throws {
        let school = change.schoolID
        let children = change.pupils.map(\.personID)
        let byGrade = try MealCategory.all(of: school, in: tx).filter { $0.kind == .grade }
        guard !byGrade.isEmpty else { return }
        // The old year's category may have ended with it, and the new one's rate may begin only in September.
        let days: NewYearDays = NewYearDays(from: day)
        let former: [MealTerms] = byGrade.filter { ($0.validUntil ?? day) > day - 183 }.map { $0.terms(on: min(days.spring, day - 1)) }
        let coming: [MealTerms] = byGrade.filter { ($0.validUntil ?? first) >= first }.map { $0.terms(on: max(first, days.lessons)) }
        func free(_ terms: [MealTerms], in schoolClass: UUID?) -> Set<MealKind> {
            guard let grade = schoolClass.flatMap({ grades[$0] }) else { return [] }
            return Set(terms.filter { $0.grades.contains(grade) }.flatMap(\.mealKinds))
        }
        func words(_ query: SQL) throws -> Set<Word> {
            try Set(
                tx.rows(query, as: UUID.self, String.self).compactMap { child, meal in
                    MealKind(rawValue: meal).map { Word(child: child, meal: $0) }
                })
        }
        let standing: SQL = """
            meal_wish where person_id = any(\(children)) and school_id = \(school) and side = 'class'
            and is_standing and not is_dormant
            """
        let wanted = try words(
            """
            select person_id, meal from (
                select distinct on (person_id, meal) * from \(standing) and from_on < \(day)
                order by person_id, meal, from_on desc
            ) w where is_wanted and not \(OtherShift.hasEndedOrder(on: "\(day)"))
            """)
        let settled = try words("select person_id, meal from \(standing) and from_on >= \(day)")
        let prepared: [UUID] = try tx.rows(
            """
            select distinct prepared_for from meal_wish
            where school_id = \(school) and prepared_in = \(change.changeID) and not is_dormant
            """, as: UUID.self)
        let classmates = Dictionary(grouping: change.pupils, by: \.fromClassID)
        var begun: [Word] = []
        for step in change.pupils where step.toClassID != step.fromClassID {
            guard let next = step.toClassID, !prepared.contains(next) else { continue }
            let before: [PupilStep] = classmates[next] ?? []
            for meal in free(coming, in: next).subtracting(free(former, in: step.fromClassID)) {
                let word = Word(child: step.personID, meal: meal)
                let eaters: Int = before.count { wanted.contains(Word(child: $0.personID, meal: meal)) }
                if !settled.contains(word), !wanted.contains(word), eaters * 2 > before.count { begun.append(word) }
            }
        }
        try tx.execute(
            """
            insert into meal_wish
                (person_id, school_id, meal, side, from_on, is_standing, is_wanted, said_by, said_at, was_free)
            select child, \(school), meal, 'class', \(first), true, true, \(change.changeID), \(now), true
            from unnest(\(begun.map(\.child))::uuid[], \(begun.map(\.meal.rawValue))::text[]) as said (child, meal)
            order by child, meal
            on conflict (person_id, meal, side, is_standing, from_on) do update set is_wanted = true, was_free = true,
                said_by = excluded.said_by, said_at = excluded.said_at, prepared_in = null, prepared_for = null,
                is_dormant = false
            where meal_wish.is_dormant
            """)
    }

    /// Lets the requests that were made ahead count for the children who come to their classes, and for no others.
    ///
    /// They are kept, so that a change that is withdrawn or undone finds them when it is made again.
    static func matchPrepared(to change: YearChangeChanged, in tx: borrowing Transaction) throws {
        let places: [ComingPlaces.Place] = change.newPlaces
        try tx.execute(
            """
            update meal_wish set is_dormant = not is_dormant
            where school_id = \(change.schoolID) and prepared_in = \(change.changeID)
                and is_dormant = ((person_id, prepared_for) in (
                    select * from unnest(\(places.map(\.personID))::uuid[], \(places.map(\.classID))::uuid[])))
            """)
    }

    /// Deletes the standing orders that an undone change of year made; those that a teacher has replaced since stay.
    static func takeBack(_ change: UUID, at school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from meal_wish where school_id = \(school) and is_standing and said_by = \(change)")
    }
}

extension YearChangeChanged {
    /// The pupils who have a class in the new year; none unless the change is scheduled or applied.
    var newPlaces: [ComingPlaces.Place] {
        let places: [ComingPlaces.Place] =
            switch state {
            case .scheduled: coming?.pupils ?? []
            case .applied: pupils.map { ComingPlaces.Place(personID: $0.personID, classID: $0.toClassID) }
            case .prepared, .undone: []
            }
        return ended ? [] : places.filter { $0.classID != nil }
    }
}
