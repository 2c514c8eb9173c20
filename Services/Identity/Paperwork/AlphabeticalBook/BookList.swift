import Directory
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Tables

/// Imports the file numbers and addresses of a school's paper alphabetical book (MV-2).
///
/// A provisional number, assigned before the import, yields to an imported one; no other number is changed. The number
/// of a person unknown here is only reserved against reuse: the name is not stored.
struct BookList {
    static let longestAddress: Int = PupilLine.longestAddress

    static let kind = TableKind(
        "alphabetical book",
        [
            .init(
                "file_number", "номер личного дела", "№ личного дела", "личное дело", "№ л/д", "номер по алфавитной книге",
                "№ по алфавитной книге", "алфавитный номер", "personal file", value: .line),
            .init(
                "full_name", "ФИО", "Ф.И.О.", "ФИО ученика", "ФИО обучающегося", "ФИО учащегося", "Фамилия, имя, отчество", "ученик",
                "обучающийся", "pupil", value: .fullName, gives: ["surname", "given_name", "patronymic"]),
            .init("surname", "фамилия", "фамилия ученика", value: .line, isRequired: true),
            .init("given_name", "имя", "имя ученика", value: .line, isRequired: true),
            .init("patronymic", "отчество", "отчество ученика", value: .line),
            .init("birth_date", "дата рождения", "д.р.", "дата рожд.", "born", "date of birth", value: .day),
            .init(
                "address",
                titles: [
                    "адрес", "домашний адрес", "адрес проживания", "адрес места жительства", "место жительства", "home address",
                    "фактический адрес", "адрес фактического проживания",
                ] + RosterKind.registeredAddress, value: .line),
        ]
    ).preferringOthers(to: RosterKind.registeredAddress)

    static let door = ListDoor(
        "/identity/schools/{school}/book-lists", .keepOrders,
        from: [.init("orders", "Alphabetical book", "/identity/schools/{school}/alphabetical-book")],
        .init(
            title: "Load old numbers and addresses", field: "A list from the alphabetical book",
            hint:
                "Number of the personal file, name, birth date, address. Name those who have left too: their numbers are then not given again."
        ),
        kind: kind, reading: .init(keepsOnlyKnown: true),
        example: [
            ("Номер личного дела", "Л-14"), ("ФИО", "Лосев Фёдор Ильич"), ("Дата рождения", "14.05.2013"),
            ("Адрес", "Тверь, ул. Речная, д. 5, кв. 12"),
        ]
    ) { table, context, tx, outbox in
        try BookEntry.lock(context.school, in: tx)
        let list = try BookList(table, of: context.school, in: tx)
        if !context.isPreview, list.outcome.isNews {
            try list.store(at: context.school, outbox, in: tx)
            let detail = ["count": "\(list.rows.count)"]
            try Audit.note(.bookCorrected, by: context.viewer.personID, school: context.school, detail: detail, at: context.now, in: tx)
        }
        context.done.add(table.rows.count)
        return list.outcome
    }

    /// A row of the list that could be read.
    private struct Read {
        let line: Int
        let name: String
        /// The matching entry of the book; nil for a person who is not known here.
        let entry: BookEntry?
        let file: FileNumber?
        let address: String?
    }

    /// A row of the book as it will be.
    private struct Row {
        let file: FileNumber
        var entry: BookEntry?
        var address: String?
        var isProvisional = false
    }

    private struct Refused: Error {
        let why: Sentence

        init(_ why: Sentence) { self.why = why }
    }

    private var rows: [Row] = []
    private(set) var outcome = ListOutcome([], isNews: false, bad: [])

    init(_ table: Table, of school: UUID, in tx: borrowing Transaction) throws {
        let entries = try BookEntry.all(of: school, in: tx)
        let unowned = try tx.rows(
            "select letter, number from book_entry where school_id = \(school) and person_id is null", as: String.self, Int.self)
        let reserved = Set(unowned.map { FileNumber(letter: $0, number: $1) })
        var bad: [ListOutcome.BadRow] = table.damage.map { .init(line: $0.line, why: $0.why) }
        let taken = Self.read(table, entries, refusing: &bad)
        var unchanged = 0
        var strangers: [String] = []
        let claimed = Set(taken.compactMap(\.file))
        let renumbered = Set(taken.filter { $0.file != nil }.compactMap(\.entry?.personID))
        let addresses = Dictionary(taken.compactMap { row in row.entry.map { ($0.personID, row.address ?? $0.address) } }) { $1 }
        let displaced = entries.filter { claimed.contains($0.file) && !renumbered.contains($0.personID) }
        let displacedIDs = Set(displaced.map(\.personID))
        for row in taken {
            if let entry = row.entry {
                guard !displacedIDs.contains(entry.personID) else { continue }
                let new = Row(
                    file: row.file ?? entry.file, entry: entry, address: row.address ?? entry.address,
                    isProvisional: entry.isProvisional && row.file == nil)
                let isSame = new.file == entry.file && new.address == entry.address && new.isProvisional == entry.isProvisional
                if isSame { unchanged += 1 } else { rows.append(new) }
            } else if let file = row.file {
                strangers.append(row.name)
                if reserved.contains(file) { unchanged += 1 } else { rows.append(Row(file: file)) }
            }
        }
        let standing = Array(claimed) + Array(reserved) + entries.filter { !renumbered.contains($0.personID) }.map(\.file)
        var last = Dictionary(standing.map { ($0.letter, $0.number) }, uniquingKeysWith: max)
        var moves: [String] = []
        for entry in displaced {
            let file = FileNumber(letter: entry.file.letter, number: last[entry.file.letter, default: 0] + 1)
            last[file.letter] = file.number
            rows.append(Row(file: file, entry: entry, address: addresses[entry.personID] ?? entry.address, isProvisional: true))
            moves.append("\(entry.name.listed) (\(entry.file) → \(file))")
        }
        outcome = summary(unchanged: unchanged, strangers: strangers, moves: moves, bad: bad)
    }

    private func summary(unchanged: Int, strangers: [String], moves: [String], bad: [ListOutcome.BadRow]) -> ListOutcome {
        func some(_ names: [String]) -> String { names.prefix(10).joined(separator: ", ") + (names.count > 10 ? " …" : "") }
        var remarks: [Sentence] = []
        if !strangers.isEmpty {
            remarks.append(
                Sentence("Not pupils of this school, so only their numbers are kept from being given again: %@.", some(strangers)))
        }
        if !moves.isEmpty { remarks.append(Sentence("Their numbers were given here and make way for old ones: %@.", some(moves))) }
        let pupils = rows.filter { $0.entry != nil }
        let stored = pupils.map { row in
            ListOutcome.Stored([
                ("Pupil", row.entry?.name.full ?? ""), ("Personal file", row.file.description),
                ("Number so far", row.entry?.file.description ?? ""), ("Home address", row.address ?? ""),
            ])
        }
        let counts: [ListOutcome.Count] = [
            .init("entries written", pupils.count - moves.count), .init("numbers kept from reuse", rows.count - pupils.count),
            .init("pupils given the next free number", moves.count), .init("in the book already", unchanged),
        ]
        return ListOutcome(counts, isNews: !rows.isEmpty, bad: bad.sorted { $0.line < $1.line }, remarks: remarks, stored: stored)
    }

    /// Returns the rows that conflict neither with each other nor with the book, and adds the others to `bad`.
    private static func read(_ table: Table, _ entries: [BookEntry], refusing bad: inout [ListOutcome.BadRow]) -> [Read] {
        let byName = Dictionary(grouping: entries) { $0.name.listed.foldedWords }
        let holders = Dictionary(entries.map { ($0.file, $0) }) { $1 }
        var all: [Read] = []
        for row in table.rows {
            do throws(Refused) { all.append(try read(row, among: byName)) } catch { bad.append(.init(line: row.line, why: error.why)) }
        }
        let byPupil = Dictionary(grouping: all, by: \.entry?.personID)
        let byFile = Dictionary(grouping: all, by: \.file)
        var good: [Read] = []
        for row in all {
            let holder = row.file.flatMap { holders[$0] }
            if let entry = row.entry, byPupil[entry.personID]?.count != 1 {
                bad.append(.init(line: row.line, why: Sentence("This child stands in the list more than once.")))
            } else if row.file != nil, byFile[row.file]?.count != 1 {
                bad.append(.init(line: row.line, why: Sentence("This number stands in the list more than once.")))
            } else if let entry = row.entry, let file = row.file, file != entry.file, !entry.isProvisional {
                let why = Sentence("The pupil has the number %@ for good. A slip in it is mended on his page of the book.", "\(entry.file)")
                bad.append(.init(line: row.line, why: why))
            } else if let holder, holder.personID != row.entry?.personID, !holder.isProvisional {
                bad.append(.init(line: row.line, why: Sentence("This number belongs to %@.", holder.name.listed)))
            } else {
                good.append(row)
            }
        }
        return good
    }

    private static func read(_ row: Table.Row, among entries: [[String]: [BookEntry]]) throws(Refused) -> Read {
        if let why = kind.columns.compactMap({ row.refusal(of: $0.key) }).first { throw Refused(why) }
        let name = "\(row["surname"]) \(row["given_name"])"
        let born = Day(row["birth_date"])
        let patronymic = row["patronymic"].foldedWords
        guard !row["surname"].foldedWords.isEmpty, !row["given_name"].foldedWords.isEmpty else {
            throw Refused(Sentence("Write the surname and the name."))
        }
        let turned: [BookEntry]? = patronymic.isEmpty ? entries[row["given_name"].foldedWords + row["surname"].foldedWords] : nil
        // A patronymic that one side lacks tells no two children apart.
        let alike = (entries[name.foldedWords] ?? turned ?? []).filter { entry in
            let own = entry.name.patronymic?.foldedWords ?? []
            return own == patronymic || own.isEmpty || patronymic.isEmpty
        }
        let fitting = alike.filter { born == nil || $0.birthDate == born }
        guard fitting.count < 2 else { throw Refused(Sentence("Several pupils fit this row: write the patronymic and the birth date.")) }
        guard alike.isEmpty || !fitting.isEmpty else { throw Refused(Sentence("The pupil of this name has another birth date.")) }
        let written = row["file_number"]
        let address = row["address"]
        let file = FileNumber(written, surname: fitting.first?.name.surname ?? row["surname"])
        guard written.isEmpty || file != nil else { throw Refused(Sentence("Write a letter and a number, like К-41.")) }
        guard file != nil || !address.isEmpty else { throw Refused(Sentence("The row has neither a number nor an address.")) }
        guard file != nil || !fitting.isEmpty else { throw Refused(Sentence("No pupil of the school has this name.")) }
        guard address.count <= longestAddress, address.canBeKept else { throw Refused(Sentence("The address is too long.")) }
        return Read(line: row.line, name: name, entry: fitting.first, file: file, address: address.isEmpty ? nil : address)
    }

    private func store(at school: UUID, _ outbox: Outbox, in tx: borrowing Transaction) throws {
        let people: [UUID?] = rows.map(\.entry?.personID)
        let addresses: [String?] = rows.map(\.address)
        try tx.execute("delete from book_entry where school_id = \(school) and person_id = any(\(people.compactMap(\.self)))")
        try tx.execute(
            """
            insert into book_entry (school_id, letter, number, person_id, address, is_provisional)
            select \(school)::uuid, t.* from unnest(\(rows.map(\.file.letter))::text[], \(rows.map(\.file.number))::integer[], \(people)::uuid[],
                \(addresses)::text[], \(rows.map(\.isProvisional))::boolean[]) as t
            on conflict (school_id, letter, number) do update set
                person_id = excluded.person_id, address = excluded.address, is_provisional = excluded.is_provisional,
                told_version = null
            """)
        let renumbered = rows.filter { $0.file != $0.entry?.file }.compactMap(\.entry?.personID)
        try Orders.repeatLines(where: "l.school_id = \(school) and l.person_id = any(\(renumbered))", outbox, in: tx)
    }
}
