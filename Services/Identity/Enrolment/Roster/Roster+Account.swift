import Kernel
import Tables

extension Roster {
    /// Returns each refused line with its place in the file and the name of the person whom it concerns.
    func described(_ lines: some Sequence<BadLine>) -> [(line: BadLine, place: Sentence, subject: String?)] {
        let files = tables.map { table in
            let cells = table.rows.map { ($0.line, $0.cells) } + table.damage.map { ($0.line, $0.cells) }
            return (table: table, cells: Dictionary(cells) { first, _ in first })
        }
        return lines.map { line in
            guard let (table, cells) = files.first(where: { $0.table.name == line.file }) else {
                return (line, Sentence("Row %@", "\(line.line)"), line.subject)
            }
            let subject = line.subject ?? Self.subject(of: cells[line.line] ?? [], in: table)
            return (line, table.place(ofLine: line.line), subject.isEmpty ? nil : subject)
        }
    }

    /// The name of the person whom a row enters.
    private static func subject(of cells: [String], in table: Table) -> String {
        func words(_ keys: String...) -> [String] {
            keys.compactMap { table.places[$0] }.filter(cells.indices.contains).map { cells[$0] }.filter { !$0.isEmpty }
        }
        let name = words("full_name").isEmpty ? words("guardian_surname", "surname", "given_name") : words("full_name")
        guard !name.isEmpty, name.allSatisfy({ Sheet.fault(of: $0) == nil }) else { return table.subject(of: cells) }
        return String(name.joined(separator: " ").prefix(100))
    }
}

extension CellAccount {
    /// Reports the class column of a list of parents as skipped when the children are found by number alone.
    mutating func noteColumnsOfChildren(in table: Table) {
        let why = Sentence("The child is found by its number, or by its name and class.")
        let numbers = table.rows.map { $0["pupil_number"] }
        if !numbers.contains(where: { $0.isEmpty || DoubtfulParents.isCount($0) }) { table.skip("class", why: why, in: &self) }
    }

    /// Names the days of admission and the addresses that the pupils' lines have not taken.
    mutating func notePast(of pupils: ArraySlice<Roster.Line<PupilLine>>, in table: Table) {
        guard table.places["admitted_on"] != nil || table.places["address"] != nil else { return }
        let lines: [Int: PupilLine] = Dictionary(pupils.map { ($0.number, $0.content) }) { first, _ in first }
        let noDay = Sentence("This is no day of admission that has passed. The pupil is taken without it.")
        let noAddress = Sentence("This is no home address, or too long a one. The pupil is taken without it.")
        for row in table.rows {
            guard let line = lines[row.line] else { continue }
            if line.admittedOn == nil { skip(table.place(ofLine: row.line), cells: [row["admitted_on"]], why: noDay) }
            if line.address == nil { skip(table.place(ofLine: row.line), cells: [row["address"]], why: noAddress) }
        }
    }

    mutating func noteGenders(of people: [RosterPerson]) {
        for person in people where person.isGenderGuessed {
            if person.name.patronymic.flatMap({ Gender(patronymic: $0) }) != nil {
                guess(Sentence("Where the list gives no sex, it is told by the patronymic."))
            } else if person.gender == .female {
                guess(Sentence("%@ is taken for female, by name and surname.", person.name.full))
            } else {
                guess(Sentence("%@ is taken for male, by name and surname.", person.name.full))
            }
        }
    }

    /// Names what is possible but unlikely: an age that does not fit the class, a man in the mother's column.
    mutating func noteOddities(_ children: [PupilLine], _ adults: [GuardianLine], today: Day) {
        for child in children where !(3...12).contains(today.year - child.birthDate.year - child.className.grade) {
            let name = child.person.name.full
            let year = "\(child.birthDate.year)"
            guess(Sentence("%@ was born in %@, which is unusual for class %@.", name, year, child.className.compact))
        }
        for adult in adults where Gender(relation: adult.relation).map({ $0 != adult.person.gender }) == true {
            guess(Sentence("%@ is written down as «%@», which does not fit the sex.", adult.person.name.full, adult.relation))
        }
    }
}
