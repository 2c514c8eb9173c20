import Kernel
import Tables

/// Lines that were found to mean one person, in a list that may give no numbers.
enum JoinedPeople {
    /// Gives the first line about each person the contacts of all his lines, and refuses a line that contradicts them.
    static func joinContacts<Content>(
        in understood: inout WhoIsMeant.Understood<Content>, _ person: KeyPath<Content, RosterPerson>,
        _ contact: WritableKeyPath<Content, RosterContact>
    ) {
        var first: [String: Int] = [:]
        var kept: [Roster.Line<Content>] = []
        for line in understood.lines {
            let who = line.content[keyPath: person]
            if let place = first[who.number] {
                guard kept[place].content[keyPath: person].name.listed.foldedLine == who.name.listed.foldedLine else {
                    understood.bad.append(line.refused("number %@ has another name or contact on line %@", who.number, kept[place].row))
                    continue
                }
                guard let together = kept[place].content[keyPath: contact].joined(with: line.content[keyPath: contact]) else {
                    understood.bad.append(line.refused("%@ has another phone or e-mail in row %@.", who.name.full, kept[place].row))
                    continue
                }
                kept[place].content[keyPath: contact] = together
            } else {
                first[who.number] = kept.count
            }
            kept.append(line)
        }
        understood.lines = kept
    }

    /// Returns report notes about unnumbered guardians who share a name or a contact but are kept as separate people.
    static func apart(_ lines: [Roster.Line<GuardianLine>]) -> [Sentence] {
        var byName: [String: Roster.Line<GuardianLine>] = [:]
        var byContact: [String: RosterPerson] = [:]
        var notes: [Sentence] = []
        for line in lines {
            let person = line.content.person
            if let other = byName.updateValue(line, forKey: person.name.full.foldedLine), other.content.person.number != person.number {
                notes.append(
                    Sentence(
                        "%@ of rows %@ and %@ is kept as two people. If it is one, write the same phone in both rows.", person.name.full,
                        other.row, line.row))
            }
            for way in line.content.contact.shown {
                guard let other = byContact.updateValue(person, forKey: way), other.number != person.number else { continue }
                notes.append(
                    Sentence("%@ stands beside both %@ and %@. They are kept as two people.", way, other.name.full, person.name.full))
            }
        }
        return notes
    }
}
