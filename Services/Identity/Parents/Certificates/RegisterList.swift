import Directory
import Events
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Tables

/// Imports a register that was maintained elsewhere, as a list of children with their numbers (CE-2).
///
/// Children are looked up only in the user's register, so a row reveals nothing about pupils of other registers.
struct RegisterList {
    /// The preview shows a cell as it was understood, so these are the words of the lists themselves.
    private static let yes = "да"
    private static let no = "нет"

    static let kind = TableKind(
        "certificates",
        [
            .init(
                "full_name", "ФИО", "Ф.И.О.", "ФИО ребёнка", "ФИО обучающегося", "Фамилия, имя, отчество", "ребёнок",
                "full name of the child",
                value: .fullName, gives: ["surname", "given_name", "patronymic"]),
            .init("surname", "фамилия", "фамилия ребёнка", value: .line, isRequired: true),
            .init("given_name", "имя", "имя ребёнка", value: .line, isRequired: true),
            .init("patronymic", "отчество", "отчество ребёнка", value: .line),
            .init(
                "birth_date", "дата рождения", "дата рождения ребёнка", "д.р.", "дата рожд.", "date of birth", value: .day, isRequired: true
            ),
            .init(
                "certificate", "номер сертификата", "№ сертификата", "сертификат", "certificate number", value: .number, isRequired: true),
            .init(
                "activated", "активирован", "активен", "статус", "статус сертификата", "состояние",
                value: .word([
                    (yes, ["yes", "да", "1", "истина", "активирован", "активен", "активный", "действует"]),
                    (no, ["no", "нет", "0", "ложь", "неактивирован", "неактивен", "неактивный", "выдан"]),
                ])),
        ])

    static let door = ListDoor(
        "/identity/schools/{school}/certificate-lists", .keepCertificates,
        from: [.init("certificate-desk", "Register of certificates", "/identity/schools/{school}/certificates")],
        .init(
            title: "Load the register", field: "A list of certificates",
            hint: "Name, birth date and number of the certificate. Write «yes» under «Activated» only where the documents were checked."),
        kind: kind, reading: .init(keepsOnlyKnown: true),
        example: [
            ("ФИО", "Лосев Фёдор Ильич"), ("Дата рождения", "14.05.2013"), ("Номер сертификата", "0123456789"), ("Активирован", "нет"),
        ]
    ) { table, context, tx, outbox in
        guard let register = try CertificateRegister.read(context.school, in: tx) else {
            return ListOutcome([], isNews: false, bad: [], remarks: [Sentence("The municipality keeps the register")])
        }
        let list = try RegisterList(table, of: register, now: context.now, in: tx)
        if !context.isPreview {
            try SendDecisions(registerID: register.id, by: context.viewer.personID, now: context.now).run(list.decisions, in: tx, outbox)
        }
        context.done.add(table.rows.count)
        return list.outcome
    }

    /// A row whose cells could be read.
    private struct Entry {
        let line: Int
        let child: RegisteredChild
        let number: String
        let isActivated: Bool
        let hadLostZeros: Bool
    }

    private struct Refused: Error {
        let why: Sentence

        init(_ why: Sentence) { self.why = why }
    }

    private(set) var decisions: [SendDecisions.Decision] = []
    private var bad: [ListOutcome.BadRow] = []
    private var unchanged = 0
    private var padded = 0
    private var stored: [ListOutcome.Stored] = []

    init(_ table: Table, of register: CertificateRegister, now: Date, in tx: borrowing Transaction) throws {
        let days = Array(Set(table.rows.compactMap { Day($0["birth_date"]) }))
        let children = Dictionary(grouping: try register.children(where: "p.birth_on = any(\(days))", in: tx), by: \.born)
        var entries: [Entry] = []
        bad = table.damage.map { .init(line: $0.line, why: $0.why) }
        for row in table.rows {
            do throws(Refused) { entries.append(try Self.entry(row, among: children)) } catch {
                bad.append(.init(line: row.line, why: error.why))
            }
        }
        let numbers: [String] = entries.map(\.number)
        let known = try tx.rows("select number from certificate_account where number = any(\(numbers))", as: String.self)
        let taken = Set(known)
        let byChild = Dictionary(grouping: entries, by: \.child.id)
        let byNumber = Dictionary(grouping: entries, by: \.number)
        for entry in entries {
            do throws(Refused) {
                guard byChild[entry.child.id]?.count == 1 else { throw Refused(Sentence("This child stands in the list more than once.")) }
                guard byNumber[entry.number]?.count == 1 else { throw Refused(Sentence("This number stands in the list more than once.")) }
                let decision = try Self.decision(about: entry, taken: taken, now: now, today: register.zone.day(of: now))
                if let decision { decisions.append(decision) } else { unchanged += 1 }
                if entry.hadLostZeros { padded += 1 }
                let born = CellValue.day.shown(entry.child.born?.iso ?? "")
                let isActive = entry.isActivated || entry.child.state == .active
                stored.append(
                    .init([
                        ("Child", entry.child.name.full), ("Born", born), ("Certificate number", entry.number),
                        ("Activated", isActive ? Self.yes : Self.no),
                    ]))
            } catch {
                bad.append(.init(line: entry.line, why: error.why))
            }
        }
    }

    var outcome: ListOutcome {
        var remarks: [Sentence] = []
        if padded > 0 { remarks.append(Sentence("Numbers that got back the zeros in front which a spreadsheet drops: %@.", "\(padded)")) }
        if decisions.contains(where: { $0.action == .issue }) {
            remarks.append(
                Sentence("A certificate is activated only where the list says «yes». The others are only issued."))
        }
        if !decisions.isEmpty { remarks.append(Sentence("The books answer each row. Those that they refuse are named in the register.")) }
        return ListOutcome(
            [
                .init("to be issued", decisions.count { $0.action == .issue }),
                .init("to be activated", decisions.count { $0.action == .activate }),
                .init("in the register already", unchanged),
            ], isNews: !decisions.isEmpty, bad: bad.sorted { $0.line < $1.line }, remarks: remarks, stored: stored)
    }

    /// Returns the ten digits of a certificate number, however they are grouped, or nil.
    ///
    /// Eight or nine digits are padded with the leading zeros that a spreadsheet has dropped.
    static func number(_ written: String) -> String? {
        guard let digits = written.groupedDigits,
            digits.count == 10 || (8...9).contains(digits.count) && digits == written && digits.first != "0"
        else { return nil }
        return String(repeating: "0", count: 10 - digits.count) + digits
    }

    private static func entry(_ row: Table.Row, among children: [Day?: [RegisteredChild]]) throws(Refused) -> Entry {
        if let why = kind.columns.compactMap({ row.refusal(of: $0.key) }).first { throw Refused(why) }
        guard let born = Day(row["birth_date"]) else {
            throw Refused(Sentence("Write the birth date: a child is found by it and by his name."))
        }
        let surname = row["surname"].foldedWords
        let given = row["given_name"].foldedWords
        let patronymic = row["patronymic"].foldedWords
        // A patronymic that one side lacks tells no two children apart.
        let fitting = (children[born] ?? []).filter { child in
            let own = child.name.patronymic?.foldedWords ?? []
            let words: [[String]] = [child.name.surname.foldedWords, child.name.given.foldedWords]
            return (words == [surname, given] || patronymic.isEmpty && words == [given, surname])
                && (own == patronymic || own.isEmpty || patronymic.isEmpty)
        }
        guard let child = fitting.first else { throw Refused(Sentence("No child of this register has this name and birth date.")) }
        guard fitting.count == 1 else {
            throw Refused(Sentence("Several children have this name and birth date: find the right one by the search."))
        }
        let written = row["certificate"]
        guard let number = written == child.number ? written : number(written) else {
            throw Refused(Sentence("A certificate's number has ten digits."))
        }
        guard ["", yes, no].contains(row["activated"]) else { throw Refused(Sentence("Under «Activated» write «yes» or «no».")) }
        return Entry(
            line: row.line, child: child, number: number, isActivated: row["activated"] == yes, hadLostZeros: written.count < number.count
        )
    }

    /// Returns the decision that a row calls for; nil if the register already agrees or the decision is pending.
    ///
    /// An import never changes a number and never revokes an activation.
    private static func decision(about entry: Entry, taken: Set<String>, now: Date, today: Day) throws(Refused) -> SendDecisions.Decision? {
        let child = entry.child
        if let own = child.number {
            guard own == entry.number else { throw Refused(Sentence("The child has another number. Change it on his page first.")) }
            guard entry.isActivated, child.state != .active else { return nil }
        } else if taken.contains(entry.number) {
            throw Refused(Sentence("This number is another child's."))
        }
        guard !child.isAdult(on: today) else { throw Refused(Sentence("The child is eighteen already.")) }
        let action: CertificateAction = entry.isActivated ? .activate : .issue
        if let last = child.decision, last.isUnderWay(at: now), last.action == action, last.number == entry.number { return nil }
        return SendDecisions.Decision(child: child, action: action, number: entry.number)
    }
}
