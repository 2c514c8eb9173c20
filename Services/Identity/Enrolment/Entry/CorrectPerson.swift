import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Corrects a person's name, birth date or list number, and a pupil's class and first day in it.
///
/// The stored line of the last import is untouched, so importing the same line again does not undo the correction.
struct CorrectPerson: Sendable {
    let personID: UUID
    let name: PersonName
    let gender: Gender
    /// The new birth date; nil keeps the stored one.
    let birthDate: Day?
    /// A pupil's new class; nil keeps the present one.
    let classID: UUID?
    /// The new number in the school's lists; nil keeps the stored one.
    let number: String?
    let by: UUID
    let now: Date
    /// A pupil's first day in the class.
    ///
    /// With a new class it is the day of the move, which is today unless it differs from the stored first day.
    var firstDay = FirstDay.notSaid

    /// - Returns: whether anything has changed.
    /// - Throws: ``EntryRefused``.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        let school = try ListNumbers.school(of: personID, keptBy: by, in: transaction)
        let differences = try transaction.record(
            """
            select surname, given_name, patronymic, gender, birth_on, \(ListNumbers.number(at: [school].compactMap(\.self))) as roster_number
            from person p where id = \(personID) and not ended for update
            """
        ) { row in
            var detail: [String: String] = [:]
            if try row.name() != name { detail["name"] = "corrected" }
            if try row["gender", as: String.self] != gender.rawValue { detail["gender"] = "corrected" }
            if let birthDate, try birthDate != row["birth_on", as: Day?.self] { detail["birth date"] = "corrected" }
            if let number, try number != row["roster_number", as: String?.self] { detail["number"] = "corrected" }
            return detail
        }
        guard var detail = differences else { throw EntryRefused.notOfThisSchool }
        if detail.keys.contains(where: { $0 != "number" }), try !mayRename(in: transaction) { throw EntryRefused.keptElsewhere }
        if !detail.isEmpty {
            try transaction.execute(
                """
                update person set surname = \(name.surname), given_name = \(name.given), patronymic = \(name.patronymic),
                    gender = \(gender.rawValue), birth_on = coalesce(\(birthDate), birth_on)
                where id = \(personID)
                """)
            // The list of newcomers would otherwise put its own spelling back.
            try transaction.execute(
                """
                update year_change_newcomer n set surname = p.surname, given_name = p.given_name,
                    patronymic = p.patronymic, gender = p.gender, birth_on = coalesce(p.birth_on, n.birth_on)
                from person p where p.id = \(personID) and n.person_id = p.id
                """)
        }
        if let number, detail["number"] != nil {
            guard let school else { throw EntryRefused.notOfThisSchool }
            try ListNumbers.give([(personID, number)], at: school, in: transaction)
        }
        var touched = TouchedPeople(people: [personID])
        let dates = PupilDates(of: personID)
        let movements = try Movements(of: [personID], in: transaction)
        let since = try dates.since(in: transaction)
        if let moved = try move(in: transaction) {
            detail["class"] = moved
            touched.pupils = [personID]
            if case .on(let day) = firstDay, day != since {
                if let since, day < since { throw EntryRefused.beforeEarlierClass }
                _ = try dates.begin(firstDay, in: transaction)
            }
        } else if try isPupil(in: transaction), try dates.begin(firstDay, in: transaction) {
            detail["first day"] = "corrected"
            touched.pupils = [personID]
        }
        guard !detail.isEmpty else { return false }
        if detail["number"] != nil { touched.pupils.formUnion(try repeatPlace(in: transaction)) }
        try transaction.execute("update person set version = version + 1 where id = \(personID)")
        try Audit.note(.personCorrected, by: by, about: personID, detail: detail, at: now, in: transaction)
        try touched.publish(to: outbox, in: transaction)
        try movements.note(outbox, in: transaction)
        return true
    }

    /// Returns whether the user may correct the person's name, gender and birth date.
    ///
    /// Of people shared by two schools, staff are corrected by the school of their oldest role, and parents only by
    /// themselves.
    private func mayRename(in transaction: borrowing Transaction) throws -> Bool {
        let kept = try SchoolsOf.keeper(by, [.curator, .secretary], in: transaction)
        if try SchoolsOf.shared([personID], beyond: kept, in: transaction).isEmpty { return true }
        let first = try transaction.first(
            """
            select r.school_id from role_held r join person p on p.id = r.person_id
            where p.id = \(personID) and p.kind = 'staff' and not r.ended order by r.id limit 1
            """, as: UUID.self)
        return first.map(kept.contains) ?? false
    }

    private func isPupil(in transaction: borrowing Transaction) throws -> Bool {
        try transaction.first(
            "select not ended and class_id is not null from pupil where person_id = \(personID)", as: Bool.self) ?? false
    }

    /// Moves the pupil to `classID` and returns that class's name; nil if the class does not change.
    private func move(in transaction: borrowing Transaction) throws -> String? {
        guard let classID else { return nil }
        let target = try transaction.first(
            """
            select c.grade, c.letter from class c join pupil u on u.school_id = c.school_id
            where c.id = \(classID) and u.person_id = \(personID) and (not c.ended or c.id = u.class_id)
            """, as: Int.self, String.self)
        guard let (grade, letter) = target else { throw EntryRefused.noSuchClass }
        let isMoved =
            try transaction.execute(
                """
                update pupil set class_id = \(classID), version = version + 1
                where person_id = \(personID) and class_id is distinct from \(classID)
                """) == 1
        guard isMoved else { return nil }
        // Codes that wait for his family are the new class's business now.
        try transaction.execute(
            "update invitation set class_id = \(classID) where child_id = \(personID) and kind <> 'family' and used_at is null and revoked_at is null"
        )
        return ClassName(grade: grade, letter: letter).description
    }

    /// Increments the pupil's version, because `PupilChanged` carries the list number. Returns the IDs to publish.
    private func repeatPlace(in transaction: borrowing Transaction) throws -> [UUID] {
        try transaction.rows("update pupil set version = version + 1 where person_id = \(personID) returning person_id", as: UUID.self)
    }
}
