import Foundation
import Kernel
import Postgres

/// Whom a line of a list names by a number.
struct NumberClaim: Sendable {
    let kind: String
    let person: RosterPerson
    var birthDate: Day?
    var contact = RosterContact()

    init(_ line: PupilLine) { (kind, person, birthDate) = ("pupil", line.person, line.birthDate) }
    init(_ line: GuardianLine) { (kind, person, contact) = ("guardian", line.person, line.contact) }
    init(_ line: StaffLine) { (kind, person, contact) = ("staff", line.person, line.contact) }

    /// Whether name and birthday agree, as they are today or as the last list had them.
    func agrees(with owner: NumberOwner) -> Bool {
        guard (kind == "pupil") == (owner.kind == "pupil") else { return false }
        let said = person.fingerprint + (birthDate.map { "|\($0)" } ?? "")
        return owner.lastLine.hasPrefix(said) || (differences(from: owner.name) == 0 && (birthDate ?? owner.birthDate) == owner.birthDate)
    }

    /// Whether more differs than a marriage or a corrected slip explains.
    func isAnother(than owner: NumberOwner) -> Bool {
        let others = differences(from: owner.name) + (birthDate != nil && birthDate != owner.birthDate ? 1 : 0)
        return others > 1 && !agrees(with: owner)
    }

    private func differences(from other: PersonName) -> Int {
        let name = person.name
        var parts = [(name.surname, other.surname), (name.given, other.given)]
        if let own = name.patronymic, let others = other.patronymic { parts.append((own, others)) }
        return parts.count { $0.foldedLine != $1.foldedLine }
    }
}

/// Who has a number at a school.
struct NumberOwner: Sendable {
    let id: UUID
    let number: String
    let kind: String
    let name: PersonName
    let birthDate: Day?
    let lastLine: String

    /// Of the person `p` and his number `n`.
    static let columns: SQL = "p.id, n.number, p.kind, p.surname, p.given_name, p.patronymic, p.birth_on, p.roster_line"
}

extension NumberOwner: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], number: row["number"], kind: row["kind"], name: row.name(), birthDate: row["birth_on"],
            lastLine: row["roster_line"])
    }
}
