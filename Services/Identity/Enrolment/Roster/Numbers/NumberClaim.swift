import Events
import Foundation
import Kernel
import Postgres

/// The person to whom a line of an imported list assigns a number, as the line describes them.
struct NumberClaim: Sendable {
    let kind: String
    let person: RosterPerson
    var birthDate: Day?
    var contact = RosterContact()
    /// For a parent, the child's list number if the line gives it.
    var childNumber: String?
    /// For a member of staff, the role's raw value.
    var role: String?
    var subject = ""

    init(_ line: PupilLine) { (kind, person, birthDate) = ("pupil", line.person, line.birthDate) }
    init(_ line: GuardianLine) {
        (kind, person, contact) = ("guardian", line.person, line.contact)
        if !line.pupilNumber.isEmpty { childNumber = line.pupilNumber }
    }
    init(_ line: StaffLine) {
        (kind, person, contact, role, subject) = ("staff", line.person, line.contact, line.role.rawValue, line.subject)
    }

    /// Whether name and birthday agree, as they are today or as the last list had them.
    func agrees(with owner: NumberOwner) -> Bool {
        guard (kind == "pupil") == (owner.kind == "pupil") else { return false }
        let said = person.fingerprint + (birthDate.map { "|\($0)" } ?? "")
        return owner.lastLine.hasPrefix(said) || (differences(from: owner.name) == 0 && (birthDate ?? owner.birthDate) == owner.birthDate)
    }

    /// Returns whether the line describes a different person than the number's owner.
    ///
    /// A marriage or a typo explains one differing part of a name. But many are «Елена Сергеевна», so something else
    /// must then agree: a pupil's birthday, or an adult's phone, e-mail or child.
    ///
    /// - Parameter children: the numbers of the owner's children.
    func isAnother(than owner: NumberOwner, contact known: RosterContact, children: [String]) -> Bool {
        guard !agrees(with: owner) else { return false }
        guard differences(from: owner.name) <= 1 else { return true }
        if kind == "pupil" { return birthDate != owner.birthDate }
        return Set(contact.shown).isDisjoint(with: known.shown) && !children.contains { $0 == childNumber }
    }

    /// Returns whether the line is a plausible correction of this pupil.
    ///
    /// It may change the birthday, one part of the name, or surname and patronymic after an adoption.
    func corrects(pupil name: PersonName, born: Day?) -> Bool {
        guard birthDate == born else { return differences(from: name) == 0 }
        return differences(from: name) < 2 || person.name.given.foldedLine == name.given.foldedLine
    }

    /// How many parts of the name differ. Surname and given name in each other's place are one mistake.
    func differences(from other: PersonName) -> Int {
        let name = person.name
        var parts = [(name.surname, other.surname), (name.given, other.given)]
        if let own = name.patronymic, let others = other.patronymic { parts.append((own, others)) }
        let count: Int = parts.count { $0.foldedLine != $1.foldedLine }
        return count == 2 && name.listed.foldedLine == other.turned.listed.foldedLine ? 1 : count
    }
}

/// The person who holds a list number at a school.
struct NumberOwner: Sendable {
    let id: UUID
    let number: String
    let kind: String
    let name: PersonName
    let birthDate: Day?
    let lastLine: String

    /// The SQL columns to select, from the person `p` and the list number `n`.
    static let columns: SQL = "p.id, n.number, p.kind, p.surname, p.given_name, p.patronymic, p.birth_on, p.roster_line"
}

extension NumberOwner: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], number: row["number"], kind: row["kind"], name: row.name(), birthDate: row["birth_on"],
            lastLine: row["roster_line"])
    }
}
