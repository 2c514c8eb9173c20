import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

extension ListDoor {
    /// The endpoint at which a head loads the balances of the school's former system.
    static let openingBalances: ListDoor = ListDoor(
        "/canteen/schools/{school}/balance-lists", .loadOpeningBalances,
        from: [Home("categories", "Opening balances", "/canteen/schools/{school}/opening-balances")],
        .init(
            title: "Load opening balances", field: "The list of balances",
            hint: "A row for each pupil: name, class, account number in the former system and balance. Write a debt with a minus."),
        kind: ImportOpeningBalances.kind, reading: .asking { _, _ in nil },
        example: [("ФИО", "Белова Анна Игоревна"), ("Класс", "5А"), ("Лицевой счёт", "0041200731"), ("Остаток", "350,00")]
    ) { table, context, tx, _ in
        let roll: OpeningRoll = try OpeningRoll(of: context.school, after: OpeningList.locked(of: context.school, in: tx), in: tx)
        defer { context.done.add(table.rows.count) }
        let list: ImportOpeningBalances = ImportOpeningBalances(table, roll: roll, answers: context.answers)
        if list.canBeLoaded, !context.isPreview {
            try list.store(at: context.school, by: context.viewer.personID, now: context.now, in: tx)
        }
        return list.outcome
    }
}

/// Reads a list of opening balances, and stores it as the school's draft (IN-1).
struct ImportOpeningBalances {
    static let kind: TableKind = TableKind(
        "opening balances",
        [nameColumn] + ImportCategories.kind.columns.filter { ["surname", "given_name", "patronymic", "class"].contains($0.key) } + [
            .init(
                "former_number", "лицевой счёт", "л/с", "лс", "счёт", "номер счёта", "№ счёта", "номер лицевого счёта", "№ лицевого счёта",
                "№ л/с", value: .number),
            .init("pupil_code", "ИДН", value: .line),
        ] + BalanceColumns.columns
    ).readingHeadings().calling(BalanceColumns.unread)

    private static let nameColumn: TableKind.Column = TableKind.Column(
        "full_name", titles: (ImportCategories.kind.column("full_name")?.titles ?? []) + ["контрагенты", "контрагент"], value: .line)

    struct Entry {
        let line: Int
        let name: String
        let className: String
        let formerNumber: String?
        let amount: Money
        var match: OpeningRoll.Match
        /// The row that an earlier list has set aside, if this is the same.
        var asideID: UUID?

        var child: ChildRecord? { if case .pupil(let child) = match { child } else { nil } }
        /// Whether it has the code of a bookkeeping account for a name, perhaps with that account's title.
        var isOfAccount: Bool { name.wholeMatch(of: /[0-9]{2,3}([.,][0-9]{1,2})*(, .*)?/) != nil }
    }

    private(set) var entries: [Entry] = []
    /// The rows without a readable sum. With any of them the list cannot be compared with the act.
    private var unreadable: [ListOutcome.BadRow]
    private var account: CellAccount = CellAccount()
    private var questions: [ListQuestion]
    /// What the reading of the file has said of a total, before the rows of bookkeeping accounts were left out.
    private var withdrawn: [Sentence] = []
    private let hasSums: Bool
    private let roll: OpeningRoll

    var canBeLoaded: Bool {
        hasSums && unreadable.isEmpty && paidAgain.isEmpty && entries.contains { $0.child != nil || $0.asideID != nil }
    }

    /// The pupils' rows whose money was paid out while it was set aside.
    private var paidAgain: [Entry] {
        entries.filter { $0.child != nil && $0.amount > .zero && $0.asideID.map(roll.sent.setAside.paidOut.contains) == true }
    }

    init(_ table: Table, roll: OpeningRoll, answers: [String: String]) {
        let columns: BalanceColumns = BalanceColumns(table, answers: answers)
        unreadable = table.damage.map { ListOutcome.BadRow(line: $0.line, why: $0.why) }
        hasSums = columns.hasSums
        questions = columns.questions
        self.roll = roll
        columns.noteUnused(in: &account)
        for row in hasSums ? table.rows : [] {
            switch columns.sum(of: row) {
            case .refused(let why): unreadable.append(.init(line: row.line, why: why))
            case .read(let amount): read(row, amount: amount)
            }
            if columns.isEmpty(row) { account.guess(Sentence("An empty balance is read as zero.")) }
        }
        leaveOutAccountRows(of: table, columns)
        // Neither of two rows is surely the pupil's: one may be that of a namesake who has left.
        let places: [UUID?: [Int]] = Dictionary(grouping: entries.indices) { entries[$0].child?.id }
        for (child, same) in places where child != nil && same.count > 1 {
            let why: Sentence = Sentence("Several rows match this pupil: leave one, or add a column «ИДН».")
            for place in same { entries[place].match = .none(why: why) }
        }
        recogniseSetAsideRows(answers)
    }

    /// A turnover sheet has rows such as «76.05», each of which sums up all pupils or those down to the next such row.
    private mutating func leaveOutAccountRows(of table: Table, _ columns: BalanceColumns) {
        let all: [Entry] = entries
        entries = all.filter { !$0.isOfAccount }
        guard entries.count < all.count, unreadable.isEmpty else { return }
        let total: Money = entries.map(\.amount).total
        let agrees: Sentence = Sentence("It is a total. It agrees with what was read.")
        for (place, entry) in all.enumerated() where entry.isOfAccount {
            let below: Money = all[(place + 1)...].prefix { !$0.isOfAccount }.map(\.amount).total
            if [total, below].contains(entry.amount) {
                account.skip(row: entry.line, cells: [entry.name], why: agrees)
            } else {
                let why: Sentence = Sentence("«%@» is no name, and its sum is not the total of the other rows.", entry.name)
                unreadable.append(.init(line: entry.line, why: why))
            }
        }
        for row in table.totals {
            guard case .read(total) = columns.sum(of: row) else { continue }
            withdrawn += table.notes.filter { $0.values.first == "\(row.line)" } + [table.place(ofLine: row.line)]
            account.skip(row: row.line, cells: row.cells, why: Sentence("It is a total."))
        }
    }

    /// Asks about each row that only resembles one which is set aside.
    private mutating func recogniseSetAsideRows(_ answers: [String: String]) {
        let entries: [Entry] = entries
        let written: [SetAsideRows.Written] = entries.map {
            .init(personID: $0.child?.id, name: $0.name, className: $0.className, formerNumber: $0.formerNumber, amount: $0.amount)
        }
        var asked: [ListQuestion] = []
        let ids: [UUID?] = roll.sent.setAside.ids(of: written) { row, place in
            let entry: Entry = entries[place]
            let label: Sentence = Sentence(
                "Is «%@» with %@ ₽ the set-aside row «%@» with %@ ₽?", entry.name, Self.shown(entry.amount),
                row.label.isEmpty ? "—" : row.label, Self.shown(row.amount))
            let question: ListQuestion = ListQuestion(
                "\(entry.line) is \(row.asideID?.text ?? "")", label,
                among: [.init("same", Sentence("The same person")), .init("other", Sentence("Different people"))], answers: answers)
            asked.append(question)
            // Until it is answered, the row is not asked about again.
            return question.value != "other"
        }
        questions += asked
        for (place, id) in ids.enumerated() { self.entries[place].asideID = id }
    }

    private mutating func read(_ row: Table.Row, amount: Money) {
        let number: String? = WrittenBalance.number(row["former_number"])
        if number == nil, !row["former_number"].isEmpty {
            account.guess(Sentence("«%@» is not kept as a former account number, which has only digits.", row["former_number"]))
        }
        let name: String = ImportCategories.name(in: row)
        entries.append(
            Entry(
                line: row.line, name: name, className: row["class"], formerNumber: number, amount: amount,
                match: roll.match(name: name, className: row["class"], pupilCode: row["pupil_code"], formerNumber: number)))
    }

    var outcome: ListOutcome {
        var unmatched: [ListOutcome.BadRow] = []
        var aside: [ListOutcome.Stored] = []
        var changing: [ListOutcome.Stored] = []
        var same: [ListOutcome.Stored] = []
        for entry in entries {
            switch entry.match {
            case .none(let why):
                unmatched.append(.init(line: entry.line, why: why, subject: entry.name))
                aside.append(
                    .init([("To be set aside", entry.name), ("Class", entry.className), ("Balance, ₽", Self.shown(entry.amount))]))
            case .pupil(let child):
                if isChanging(entry) { changing.append(row(entry, of: child)) } else { same.append(row(entry, of: child)) }
            }
        }
        // A leaver's row is no fault, but a row without a name is.
        let bad: [ListOutcome.BadRow] = unreadable + unmatched.filter { !canBeLoaded || $0.subject == "" }
        var outcome: ListOutcome = ListOutcome(
            [.init("balances of pupils", entries.count - unmatched.count), .init("rows to set aside", unmatched.count)],
            isNews: canBeLoaded, bad: bad.sorted { $0.line < $1.line },
            remarks: remarks + (canBeLoaded ? Self.reasons(of: unmatched) : []), account: account,
            stored: changing + (canBeLoaded ? aside : []) + same)
        outcome.withdrawn = withdrawn
        let next: Sentence =
            roll.sent.amounts.isEmpty
            ? Sentence("The list is stored. Go on, and enter the day and the total of the act")
            : Sentence("The list is stored. Go on, and send it to the accountant")
        outcome.heading = changing.isEmpty && setAsideChanges.isEmpty ? Sentence("The list repeats what is sent already") : next
        outcome.questions = questions
        return outcome
    }

    /// Names the rows that match no pupil, each group before its reason.
    private static func reasons(of rows: [ListOutcome.BadRow]) -> [Sentence] {
        Dictionary(grouping: rows, by: \.why).values.sorted { $0[0].line < $1[0].line }.prefix(30).flatMap { group -> [Sentence] in
            let names: String = few(group.compactMap(\.subject))
            return [Sentence("Rows that match no pupil and can be set aside: %@ (%@).", "\(group.count)", names), group[0].why]
        }
    }

    /// What each row adds to the set-aside money, where that is not zero.
    private var setAsideChanges: [Money] {
        entries.map { roll.sent.setAside.change(by: $0.asideID, amount: $0.amount, isPosted: $0.child != nil) }.filter { $0 != .zero }
    }

    private func isChanging(_ entry: Entry) -> Bool {
        entry.child.map { roll.sent.isChanged($0.id, by: entry.amount, formerNumber: entry.formerNumber) } ?? false
    }

    /// Returns a row of the preview, with «before → after» for what it corrects.
    private func row(_ entry: Entry, of child: ChildRecord) -> ListOutcome.Stored {
        let before: Money? = roll.sent.amounts[child.id].flatMap { $0 == entry.amount ? nil : $0 }
        let numbers: [String?] = [roll.sent.replacedNumber(of: child.id, by: entry.formerNumber), entry.formerNumber]
        let sums: [Money?] = [before, entry.amount]
        return ListOutcome.Stored([
            ("Pupil", child.name?.full ?? child.pupilCode), ("Class", entry.className),
            ("Former account", numbers.compactMap(\.self).joined(separator: " → ")),
            ("Balance, ₽", sums.compactMap { $0.map(Self.shown) }.joined(separator: " → ")),
        ])
    }

    /// Says what the list changes beside the earlier ones; nil if it names none of their pupils.
    private var correction: Sentence? {
        let known: [Money] = entries.compactMap { entry in entry.child.flatMap { roll.sent.amounts[$0.id] } }
        guard !known.isEmpty else { return nil }
        let count: Int = entries.count(where: isChanging)
        guard count > 0 else {
            return setAsideChanges.isEmpty
                ? Sentence("This list changes no balance and no former number. There is no need to send it.") : nil
        }
        let after: Money = entries.filter { $0.child != nil }.map(\.amount).total
        return Sentence(
            "This list corrects an earlier one. Rows that change: %@. Its pupils' opening balances were %@ ₽, and become %@ ₽.",
            "\(count)", Self.shown(known.total), Self.shown(after))
    }

    /// Warns of each former number that an earlier list has given to another pupil, who keeps it.
    private var takenNumbers: [Sentence] {
        let renumbered: Set<UUID> = Set(entries.filter { $0.formerNumber != nil }.compactMap { $0.child?.id })
        var owners: [Substring: [UUID]] = [:]
        for (person, number) in roll.sent.formerNumbers where !renumbered.contains(person) {
            owners[OpeningRoll.withoutZeros(number), default: []].append(person)
        }
        return entries.compactMap { entry in
            guard let child = entry.child, let number = entry.formerNumber, let others = owners[OpeningRoll.withoutZeros(number)] else {
                return nil
            }
            return Sentence(
                "%@: an earlier list has given the former account %@ to another pupil (%@). Payments to it will wait for the accountant.",
                child.listedName, number, Self.few(others.compactMap { roll.names[$0] }.sorted()))
        }
    }

    private var remarks: [Sentence] {
        guard hasSums else { return [Sentence("The list needs a column «Остаток».")] }
        guard unreadable.isEmpty else { return [Sentence("The list can be loaded only when every row has a readable sum.")] }
        var remarks: [Sentence] = [Sentence("All rows make %@ ₽.", Self.shown(entries.map(\.amount).total))]
        if let correction { remarks.append(correction) }
        if !paidAgain.isEmpty {
            let names: String = Self.few(paidAgain.map(\.name))
            return [Sentence("The set-aside money of these pupils is paid out, so take their rows out: %@.", names)]
        }
        if !roll.sent.amounts.isEmpty, !setAsideChanges.isEmpty {
            remarks.append(Sentence("The set-aside money changes by %@ ₽.", Self.shown(setAsideChanges.total)))
        }
        let listed: Set<UUID> = Set(entries.compactMap { $0.child?.id })
        let missing: [String] = roll.unlisted.filter { !listed.contains($0.id) }.map { $0.listedName }
        if !missing.isEmpty {
            remarks.append(Sentence("Pupils without a row: %@ (%@). Their accounts do not change.", "\(missing.count)", Self.few(missing)))
        }
        let numbers: [String] = entries.filter { $0.child != nil }.compactMap(\.formerNumber)
        let shared: [String] = Dictionary(grouping: numbers, by: OpeningRoll.withoutZeros).values.filter { $0.count > 1 }.map { $0[0] }
        if !shared.isEmpty {
            remarks.append(
                Sentence(
                    "Several pupils have the former account %@. Payments to it will wait for the accountant.", Self.few(shared.sorted())))
        }
        return remarks + takenNumbers
    }

    /// Replaces the school's draft. The caller holds ``AdvisoryLock/openingLists``.
    func store(at school: UUID, by: UUID, now: Date, in tx: borrowing Transaction) throws {
        let id: UUID = .v7(at: now)
        let people: [String] = entries.map { $0.child?.id.text ?? "" }
        let names: [String] = entries.map { $0.child == nil && !isBlanked($0) ? String($0.name.prefix(200)) : "" }
        let classes: [String] = entries.map { isBlanked($0) ? "" : String($0.className.prefix(40)) }
        let numbers: [String] = entries.map { $0.formerNumber ?? "" }
        let asideIDs: [String] = entries.enumerated().map { place, entry in
            entry.asideID?.text ?? (entry.child == nil ? OpeningList.asideID(of: place + 1, in: id).text : "")
        }
        try tx.execute("delete from opening_list where school_id = \(school) and sent_at is null")
        try tx.execute(
            "insert into opening_list (id, school_id, loaded_by, loaded_at, is_linked) values (\(id), \(school), \(by), \(now), true)")
        try tx.execute(
            """
            insert into opening_row (list_id, line, person_id, name, class_name, former_number, amount_kopecks, aside_id)
            select \(id)::uuid, line, nullif(person, '')::uuid, name, class_name, nullif(number, ''), amount, nullif(aside, '')::uuid
            from unnest(\(people), \(names), \(classes), \(numbers), \(entries.map(\.amount)), \(asideIDs))
                with ordinality as new (person, name, class_name, number, amount, aside, line)
            """)
    }

    private func isBlanked(_ entry: Entry) -> Bool { entry.child == nil && entry.asideID.map(roll.sent.setAside.isNameless) == true }

    private static func shown(_ sum: Money) -> String { CellValue.decimal.shown(sum.description) }

    private static func few(_ words: [String]) -> String { words.prefix(30).joined(separator: ", ") + (words.count > 30 ? " …" : "") }
}
