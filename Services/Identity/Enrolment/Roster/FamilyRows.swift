import Kernel
import Tables

/// The rows of a list that has a child and its adults side by side, as lines of pupils and of guardians.
///
/// With birth dates the list enters its children, and each adult belongs to the child of his own row, never to a namesake. Without them it
/// names children who are there already.
struct FamilyRows {
    private(set) var pupils: [Roster.Line<PupilLine>] = []
    private(set) var guardians: [Roster.Line<GuardianLine>] = []
    private(set) var bad: [BadLine] = []
    private(set) var account = CellAccount()
    private(set) var nameQuestions: [NameColumn.Question] = []
    /// The lines in which several adults share a cell, by the key of their column of phones.
    private(set) var divided: [String: Set<Int>] = [:]
    private let table: Table
    private let names: RowNames
    /// Each child's index in ``pupils``, keyed by school and child key.
    private var places: [[String]: Int] = [:]

    static let phoneColumns: [String] = ["pupil_phone"] + AdultColumns.allCases.map { $0.key(.phone) }

    /// - Parameter typed: by line. A birth date enters the child of its row, whatever the list is.
    init(_ table: Table, today: Day, typed: [Int: TypedCells] = [:], nameOrders: [String: WrittenName.Order] = [:]) {
        self.table = table
        names = RowNames(table)
        let entersChildren = table.places["birth_date"] != nil
        for key in ["pupil_phone", "pupil_email"] {
            guard let place = table.places[key] else { continue }
            account.skip(
                column: table.header[place], at: place,
                values: table.rows.map { $0[key] }.filter { NamedPhones($0) == nil },
                why: Sentence("Lists keep the contacts of adults only, and this is no adult's."))
        }
        table.skip("relation", why: Sentence("It is not clear of which adult this is said."), in: &account)
        let known: [Table.Row] = entersChildren ? [] : table.rows.filter { typed[$0.line]?.birthDate == nil }
        for key in ["gender", "admitted_on", "address"] {
            guard let place = table.places[key] else { continue }
            account.skip(
                column: table.header[place], at: place, values: known.map { $0[key] },
                why: Sentence("Without birth dates the list changes nothing about the children."))
        }
        let adults: [AdultCells] = AdultColumns.allCases
            .filter { adult in AdultColumns.Field.allCases.contains { table.places[adult.key($0)] != nil } }
            .map { AdultCells($0, in: table, answers: nameOrders) }
        nameQuestions = adults.flatMap(\.names.questions)
        for guess in adults.flatMap(\.names.guesses) { account.guess(guess) }
        for (index, row) in table.rows.enumerated() {
            do {
                let enters: Bool = entersChildren || typed[row.line]?.birthDate != nil
                let child: GuardianLine.Child =
                    enters
                    ? .line(try enterChild(of: row, today: today, typed: typed[row.line]))
                    : try Self.knownChild(of: row)
                let before = guardians.count + bad.count
                for cells in adults { read(cells, inRow: index, of: child) }
                if !enters, guardians.count + bad.count == before {
                    account.skip(table.place(ofLine: row.line), cells: row.cells, why: Sentence("It names no adult."))
                }
            } catch {
                bad.append(BadLine(error, in: row, of: table))
            }
        }
    }

    /// Adds the row's child once, and returns the number of its first row: a list may repeat it for each adult.
    private mutating func enterChild(of row: Table.Row, today: Day, typed: TypedCells?) throws -> Int {
        let child = try PupilLine(row, today: today, typed: typed)
        guard let first = places[[child.school, child.key]].map({ pupils[$0] }) else {
            places[[child.school, child.key]] = pupils.count
            pupils.append(Roster.Line(content: child, file: table.name, number: row.line, rows: names))
            return row.line
        }
        guard first.content.fingerprint == child.fingerprint else {
            throw LineRefused("the same as line %@: %@", first.row, child.key)
        }
        if child.person.number.isEmpty, row.continued.isDisjoint(with: ["full_name", "surname"]) {
            account.guess(
                Sentence(
                    "%@ stands in rows %@ and %@: this is read as one child.", child.person.name.full, first.row, names[row.line]))
        }
        return first.number
    }

    private static func knownChild(of row: Table.Row) throws -> GuardianLine.Child {
        if let why = row.refusal(of: "pupil_number") { throw LineRefused(why, at: "pupil_number") }
        let name = PersonName(surname: row["surname"], given: row["given_name"], patronymic: row["patronymic"])
        return try GuardianLine.Child(row, name: name.surname.isEmpty || name.given.isEmpty ? nil : name, column: "full_name")
    }

    private mutating func read(_ cells: AdultCells, inRow index: Int, of child: GuardianLine.Child) {
        let shares: [AdultCells.Share] = cells.shares(ofRow: index, in: table, account: &account)
        for share in shares { read(cells.adult, share, isAlone: shares.count == 1, of: child) }
        guard shares.count > 1 else { return }
        divided[cells.adult.key(.phone), default: []].insert(table.rows[index].line)
        account.guess(Sentence("Cells that name several adults are divided. Their contacts are read in the order of the names."))
    }

    /// Reads one adult of a row. An invalid adult is refused alone; the child and the other adults are imported.
    private mutating func read(_ adult: AdultColumns, _ share: AdultCells.Share, isAlone: Bool, of child: GuardianLine.Child) {
        let row: Table.Row = share.row
        do {
            guard let person = try adult.person(in: row, whole: share.name) else {
                let cells = AdultColumns.Field.allCases.map { row[adult.key($0)] }.filter { NamedPhones($0) == nil }
                return account.skip(table.place(ofLine: row.line), cells: cells, why: Sentence("No adult's name stands beside this."))
            }
            let owner = NamedPhones.Owner(relation: adult.relation(in: row), gender: person.gender)
            let contact = try RosterContact(
                row, phone: adult.key(.phone), email: adult.key(.email), of: owner, orIn: isAlone ? Self.phoneColumns : [])
            var line = GuardianLine(child: child, person: person, relation: adult.relation(in: row), contact: contact)
            (line.school, line.childsClass) = (row["school"], ClassName(row["class"]))
            line.lacksRelation = line.relation.isEmpty && row.lacks(adult.key(.relation))
            guardians.append(Roster.Line(content: line, file: table.name, number: row.line, rows: names))
            if !row[adult.key(.surname)].isEmpty, !row[adult.key(.name)].isEmpty, row[adult.key(.name)] != person.name.full {
                let why = Sentence("Surname and name are read from their own columns.")
                account.skip(table.place(ofLine: row.line), cells: [row[adult.key(.name)]], why: why)
            }
        } catch {
            let name = [AdultColumns.Field.name, .surname, .given].map { row[adult.key($0)] }.filter { !$0.isEmpty }
            var line = BadLine(error, in: row, of: table)
            line.subject = String(((isAlone ? nil : share.name?.full) ?? name.joined(separator: " ")).prefix(100))
            bad.append(line)
        }
    }
}
