import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Adds a pupil from a form, through the list importer, so that the same rules and events apply.
struct EnterPupil: Sendable {
    let schoolID: UUID
    let classID: UUID
    let name: PersonName
    let gender: Gender
    let birthDate: Day
    /// The pupil's number in the school's lists; if nil, one is generated.
    let number: String?
    let namesake: Namesake.Answer
    let by: UUID
    let now: Date
    var firstDay = FirstDay.notSaid

    /// - Returns: the pupil's identifier.
    /// - Throws: ``EntryRefused``.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> UUID {
        let place = try transaction.first(
            """
            select s.code, c.grade, c.letter from class c join school s on s.id = c.school_id
            where c.id = \(classID) and s.id = \(schoolID) and not c.ended and not s.ended
            """, as: String.self, Int.self, String.self)
        guard let (school, grade, letter) = place else { throw EntryRefused.noSuchClass }
        guard try !ChangeSchool.isClosed(schoolID, now: now, in: transaction) else { throw EntryRefused.schoolClosed }
        let returning = try whoReturns(in: transaction)
        let number = try returning ?? number ?? MadeNumber.next(in: transaction)
        if returning == nil {
            let isTaken = try ListNumbers.owner(of: number, at: schoolID, in: transaction) != nil
            guard !isTaken else { throw EntryRefused.numberTaken }
        }
        let line = PupilLine(
            school: school, className: ClassName(grade: grade, letter: letter),
            person: RosterPerson(number: number, name: name, gender: gender), birthDate: birthDate)
        _ = try ImportPupils(lines: [Roster.Line(content: line, file: "", number: 0)], firstDay: firstDay).run(in: transaction, outbox)
        guard let id = try ListNumbers.owner(of: number, at: schoolID, in: transaction) else {
            throw EntryRefused.noSuchClass
        }
        try Audit.note(
            returning == nil ? .personEntered : .personReturned, by: by, about: id, school: schoolID,
            detail: ["class": ClassName(grade: grade, letter: letter).description], at: now, in: transaction)
        return id
    }

    /// Returns the list number of the former pupil who is being re-admitted; nil for a new pupil.
    private func whoReturns(in transaction: borrowing Transaction) throws -> String? {
        switch namesake {
        case .somebodyElse: return nil
        case .notAsked:
            guard try Namesake.find(name, kind: "pupil", at: schoolID, in: transaction).isEmpty else { throw EntryRefused.namesakes }
            return nil
        case .returns(let id):
            // What his line said last counts no more: he comes as he is entered now.
            let found = try transaction.first(
                """
                update person p set ended_by = null, roster_line = ''
                from pupil u
                where p.id = \(id) and u.person_id = p.id and u.school_id = \(schoolID) and p.ended and p.roster_number is not null
                returning p.roster_number
                """, as: String.self)
            guard let found else { throw EntryRefused.notOfThisSchool }
            if let number { try ListNumbers.give([(id, number)], at: schoolID, in: transaction) }
            return number ?? found
        }
    }
}
