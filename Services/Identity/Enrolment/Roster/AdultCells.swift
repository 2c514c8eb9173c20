import Kernel
import Tables

/// One column of adults' names in a list of families, with the cells that several adults share divided among them.
struct AdultCells {
    /// One adult, and the row as it would be with that adult alone.
    struct Share {
        let name: PersonName?
        let row: Table.Row
    }

    let adult: AdultColumns
    let names: NameColumn
    /// For each row, the indices of its adults in ``names``.
    private let ranges: [Range<Int>]
    /// What the cell of names calls each adult.
    private let relations: [String]
    private let isOfParents: Bool

    init(_ adult: AdultColumns, in table: Table, answers: [String: WrittenName.Order]) {
        self.adult = adult
        let place: Int? = table.places[adult.key(.name)]
        var all: [SharedNames.Adult] = []
        var ranges: [Range<Int>] = []
        for row in table.rows {
            let isWhole: Bool = row[adult.key(.surname)].isEmpty && !AdultColumns.meansNobody(row[adult.key(.name)])
            let start: Int = all.count
            all += adult.shared(in: row, at: place) ?? [SharedNames.Adult(name: isWhole ? row[adult.key(.name)] : "")]
            ranges.append(start..<all.count)
        }
        let title: String = place.map { table.header[$0] } ?? ""
        self.ranges = ranges
        names = NameColumn(all.map(\.name), title: title, answers: answers)
        relations = all.map(\.relation)
        isOfParents = ["родител", "матер", "мам"].contains { title.folded.contains($0) }
    }

    /// Returns the adults of a row. Each gets the value that stands in the same place of its cell as the name.
    ///
    /// A cell with more or fewer values than names goes to nobody, and is named in the account.
    func shares(ofRow index: Int, in table: Table, account: inout CellAccount) -> [Share] {
        let row: Table.Row = table.rows[index]
        let people: [PersonName?] = Array(names.names[ranges[index]])
        var called: [String] = Array(relations[ranges[index]])
        guard people.count > 1 else {
            let own: [String: String] = [adult.key(.relation): called[0]]
            return [Share(name: people[0], row: called[0].isEmpty ? row : row.correcting(own))]
        }
        let named: NamedPhones? = NamedPhones(row[adult.key(.phone)])
        var values: [AdultColumns.Field: [String]] = [:]
        for field in [AdultColumns.Field.phone, .email, .relation, .gender, .number] {
            let cell: String = field == .phone && named != nil ? "" : row[adult.key(field)]
            let parts: [String] = Self.parts(of: cell, field)
            values[field] = parts.count == people.count ? parts : people.map { _ in "" }
            guard parts.count != people.count else { continue }
            account.skip(table.place(ofLine: row.line), cells: [cell], why: Self.unmatched)
        }
        called = zip(called, values[.relation] ?? called).map { $0.isEmpty ? $1 : $0 }
        let genders: [Gender?] = people.map { $0.flatMap(Gender.init(toldBy:)) }
        let isCouple: Bool = genders == [.female, .male] || genders == [.male, .female]
        if isOfParents, isCouple, called.allSatisfy(\.isEmpty), row[adult.key(.relation)].isEmpty {
            called = genders.map { $0 == .female ? AdultColumns.mother.relation : AdultColumns.father.relation }
        }
        values[.relation] = called
        if let named { values[.phone] = Self.phones(named, relations: called, genders: genders) }
        return people.enumerated().map { place, name in
            var own: [String: String] = [:]
            for (field, parts) in values { own[adult.key(field)] = parts[place] }
            return Share(name: name, row: row.correcting(own))
        }
    }

    private static let unmatched = Sentence(
        "It is not clear which of the adults this belongs to: write one for each, in the order of the names.")

    /// Gives each adult the number that is said to be his or hers, unless another adult is called the same.
    private static func phones(_ named: NamedPhones, relations: [String], genders: [Gender?]) -> [String] {
        let owners: [NamedPhones.Owner] = zip(relations, genders).map { relation, gender in
            (gender ?? Gender(relation: relation)).map { NamedPhones.Owner(relation: relation, gender: $0) } ?? .other
        }
        return owners.map { owner in owners.count { $0 == owner } == 1 ? named.number(of: owner)?.text ?? "" : "" }
    }

    /// Returns the values of a cell, with an empty one for a dash; none where the cell has anything else.
    private static func parts(of cell: String, _ field: AdultColumns.Field) -> [String] {
        guard cell.utf8.count <= 800 else { return [] }
        let pieces: [String] = cell.split { ",;/".contains($0) || field != .phone && $0.isWhitespace }
            .map(\.trimmed).filter { $0 != "и" && !$0.isEmpty }
        var parts: [String] = []
        for piece in pieces {
            if ["-", "–", "—", "нет"].contains(piece.folded) {
                parts.append("")
            } else if field == .phone {
                var rest: String = piece
                while let found = PhoneCell.read(rest) {
                    parts.append(found.first.text)
                    rest = found.others
                }
                guard rest.isEmpty else { return [] }
            } else if let value = value(of: piece, field) {
                parts.append(value)
            } else {
                return []
            }
        }
        return parts
    }

    private static func value(of word: String, _ field: AdultColumns.Field) -> String? {
        switch field {
        case .gender: ["ж": "f", "f": "f", "м": "m", "m": "m"][String(word.folded.prefix(1))]
        case .relation: NamedPhones.Owner(namedIn: word) == nil ? nil : word
        case .email: word.contains("@") ? word : nil
        default: word
        }
    }
}

extension AdultColumns {
    /// Returns the adults who share this adult's cell of a row. The mother's and the father's cells are never shared.
    func shared(in row: Table.Row, at place: Int?) -> [SharedNames.Adult]? {
        guard self != .mother, self != .father, let place, row.cells.indices.contains(place), row[key(.surname)].isEmpty
        else { return nil }
        // Only the cell as it is written has the ends of its lines.
        let isOfLines: Bool = row.cells[place].utf8.contains { $0 == 10 || $0 == 13 }
        return SharedNames.adults(in: isOfLines ? row.cells[place] : row[key(.name)])
    }
}
