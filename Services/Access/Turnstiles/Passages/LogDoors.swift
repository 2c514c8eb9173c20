import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// The import endpoints for terminals' stored logs and for their users.
extension ListDoor {
    private static let devices = [Home("devices", "Devices", "/access/schools/{school}/devices")]
    private static let terminal = About("Which terminal", nothing: "No terminal is registered yet: register it first.") { school, tx in
        try Device.all(of: school, in: tx).filter { !$0.isEnded }.map { Choice($0.name, "\($0.place) (\($0.ownName))") }
    }

    /// The device that was chosen; it may have been taken out of service since.
    private static func device(_ context: Context, in transaction: borrowing Transaction) throws -> Device {
        guard let device = try Device.named([context.about], in: transaction)[context.about], device.schoolID == context.school,
            !device.isEnded
        else { throw Problem.notFound }
        return device
    }

    static let terminalUsers = ListDoor(
        "/access/schools/{school}/terminal-users", .manageDevices, from: devices,
        .init(
            title: "Users of a terminal", field: "A list of its users",
            hint: "The number that the terminal knows somebody by, and who that is: surname, name and class, or the number of the lists."),
        about: terminal, kind: CardList.users, example: [("Номер в терминале", "901"), ("ФИО", "Лосев Фёдор Ильич"), ("Класс", "7Б")]
    ) { table, context, tx, _ in
        let device = try device(context, in: tx)
        var bad = table.damage.map { ListOutcome.BadRow(line: $0.line, why: $0.why) }
        var listed: [(line: Int, user: String, whose: ImportCards.Whose)] = []
        for row in table.rows {
            let number = row["person_number"]
            let name = row["person_name"]
            if row["user"].isEmpty || number.isEmpty && name.isEmpty {
                bad.append(.init(line: row.line, why: Sentence("Write the number in the terminal, and whose it is.")))
            } else if let why = row.refusal(of: "user") {
                bad.append(.init(line: row.line, why: why))
            } else if number.isEmpty, let why = row.refusal(of: "class") {
                bad.append(.init(line: row.line, why: why))
            } else {
                let user: String = TerminalUser.key(NumberSpelling.whole(row["user"]))
                listed.append((row.line, user, number.isEmpty ? .name(name, ClassName(row["class"])) : .number(number)))
            }
        }
        let holders = try CardHolders(of: listed.map(\.whose), at: context.school, in: tx)
        var people: [String: UUID] = [:]
        for one in listed {
            switch holders.find(one.whose) {
            case .one(let person) where people[one.user, default: person] != person:
                bad.append(.init(line: one.line, why: Sentence("The number %@ stands in the list for somebody else too.", one.user)))
            case .one(let person): people[one.user] = person
            case .several(let why): bad.append(.init(line: one.line, why: why))
            case .nobody: bad.append(.init(line: one.line, why: Sentence("Nobody at the school is called so.")))
            }
        }
        let changed = try TerminalUser.put(people, of: device.id, in: tx)
        context.done.add(table.rows.count)
        return ListOutcome(
            [.init("new or changed", changed), .init("as before", people.count - changed)], isNews: changed > 0, bad: bad,
            account: CardList.namesBesideNumbers(in: NamedRows(table)))
    }

    static let terminalLogs = ListDoor(
        "/access/schools/{school}/terminal-logs", .manageDevices, from: devices,
        .init(
            title: "A terminal's log", field: "The file that the terminal has saved",
            hint:
                "attlog.dat, or a table with the user's number and the time. What is known already is not counted again; earlier days alarm nobody."
        ),
        about: terminal, kind: CardList.log, reading: Reading(titles: CardList.logColumns)
    ) { table, context, tx, outbox in
        let device = try device(context, in: tx)
        let zone = try Directory.zone(of: context.school, in: tx)
        let people = try TerminalUser.all(of: device.id, in: tx)
        let log = TerminalLog(table.rows.map { ($0.line, [NumberSpelling.whole($0["user"]), $0["time"], "", $0["direction"]]) })
        let read = log.readings(
            of: device, whose: { people[TerminalUser.key($0)] }, listed: try log.listUsers(at: device, in: tx), in: zone, at: context.now)
        var passages = 0
        var repeats = 0
        var touches = 0
        for start in stride(from: 0, to: read.arrivals.count, by: 500) {
            let some = Array(read.arrivals[start..<min(start + 500, read.arrivals.count)])
            let result = try RecordReadings(arrivals: some, today: zone.day(of: context.now)).run(in: tx, outbox: outbox)
            passages += result.passages
            repeats += result.repeats
            touches += result.doubleTouches
            context.done.add(some.count)
        }
        let unread =
            table.damage.map { ListOutcome.BadRow(line: $0.line, why: $0.why) }
            + log.bad.map { ListOutcome.BadRow(line: $0.line, why: $0.why) }
        let strangers = read.strangers.map {
            ListOutcome.BadRow(line: $0.line, why: Sentence("Whose number %@ is in this terminal is not known.", $0.user))
        }
        let ahead = read.ahead.map {
            ListOutcome.BadRow(line: $0.line, why: Sentence("This time is still to come: the terminal's clock was wrong."))
        }
        let unknown = Set(read.strangers.map(\.user)).sorted { ($0.count, $0) < ($1.count, $1) }
        let whoIsWho = Sentence(
            "Not known are the terminal's users %@. Load the list of its users first.",
            unknown.prefix(20).joined(separator: ", ") + (unknown.count > 20 ? " …" : ""))
        return ListOutcome(
            [.init("passages", passages), .init("touched twice", touches), .init("known already", repeats)], isNews: passages + touches > 0,
            bad: (unread + strangers + ahead).sorted { $0.line < $1.line }, remarks: unknown.isEmpty ? [] : [whoIsWho],
            account: log.account)
    }
}
