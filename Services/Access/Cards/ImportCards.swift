import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// A list of cards: `person_number,kind,number`, people named as the roster names them, or `person_name,class`, as people do.
///
/// Repeatable: a line that is true already changes nothing. A line that cannot be used is reported with its number
/// and reason and the rest is taken; a line whose person has not arrived yet is kept and applied when he does.
struct ImportCards {
    /// Whose card it is.
    enum Whose: Sendable, Equatable {
        case number(String)
        case name(String, ClassName?)
    }

    /// One usable line.
    struct Line: Sendable, Equatable {
        let row: Int
        let whose: Whose
        let kind: Carrier
        let number: CardNumber
        /// As it stands in the list.
        let written: String
        /// Whether the list has no column for the kind.
        var lacksKind: Bool = false
    }

    /// A line that cannot be used.
    struct BadLine: Sendable, Equatable, Codable {
        let line: Int
        let why: Sentence
        var reason: String { "\(why)" }
    }

    struct Report: Sendable, Equatable, Codable {
        var assigned = 0
        var unchanged = 0
        var waiting = 0
        /// The lines whose cell for the card is empty.
        var withoutCard: Int = 0
        var bad: [BadLine] = []
    }

    let school: UUID
    let lines: [Line]
    private let unreadable: [BadLine]
    private var withoutCard: Int = 0

    init(_ table: NamedRows, school: UUID, format: CardFormat = CardFormat()) {
        var lines: [Line] = []
        var bad = table.damage.map { BadLine(line: $0.line, why: $0.why) }
        if !table.columns.contains("number") {
            bad.append(BadLine(line: 1, why: Sentence("there is no column «%@»", "number")))
        } else {
            for row in table.rows where !row["number"].isEmpty {
                do throws(Refused) {
                    lines.append(try Self.read(row, format))
                } catch {
                    bad.append(BadLine(line: row.line, why: error.why))
                }
            }
        }
        self.init(lines: lines, unreadable: bad, school: school)
        if table.columns.contains("number") { withoutCard = table.rows.count { $0["number"].isEmpty } }
    }

    private struct Refused: Error {
        let why: Sentence
    }

    private static func read(_ row: Table.Row, _ format: CardFormat) throws(Refused) -> Line {
        let (person, name) = (row["person_number"], row["person_name"])
        guard !person.isEmpty || !name.isEmpty else {
            throw Refused(why: Sentence("Whose card is it? Write the number of the lists, or surname, name and class."))
        }
        if person.isEmpty, let why = row.refusal(of: "class") { throw Refused(why: why) }
        guard let kind = row["kind"].isEmpty ? Carrier.serviceCard : Carrier(rawValue: row["kind"]) else {
            throw Refused(why: Sentence("«%@» is no kind of card: card, social, universal or bank card, bracelet, fob.", row["kind"]))
        }
        do throws(CardNumberRefused) {
            let number = try format.number(row["number"])
            // A text that means another card without the list's settings would mislead whoever reads or types it.
            let isPlain = CardFormat().read(row["number"])?.matches(number) == true
            return Line(
                row: row.line, whose: person.isEmpty ? .name(name, ClassName(row["class"])) : .number(person), kind: kind,
                number: number, written: isPlain ? row["number"] : "0x" + number.text, lacksKind: row.lacks("kind"))
        } catch {
            if case .notANumber = error, format.notation != nil {
                throw Refused(why: Sentence("The number is not written in the way that was chosen for the list."))
            }
            throw Refused(why: Sentence(error.english))
        }
    }

    private init(lines: [Line], unreadable: [BadLine], school: UUID) {
        self.lines = lines
        self.unreadable = unreadable
        self.school = school
    }

    /// - Parameter counted: told after each line.
    func run(in transaction: borrowing Transaction, outbox: Outbox, counted: () -> Void = {}) throws -> Report {
        var report = Report(withoutCard: withoutCard, bad: unreadable)
        let holders = try CardHolders(of: lines.map(\.whose), at: school, in: transaction)
        for line in lines {
            defer { counted() }
            let person: UUID
            switch holders.find(line.whose) {
            case .one(let id): person = id
            case .several(let why):
                report.bad.append(BadLine(line: line.row, why: why))
                continue
            case .nobody:
                guard case .number(let number) = line.whose else {
                    report.bad.append(BadLine(line: line.row, why: Sentence("Nobody at the school is called so.")))
                    continue
                }
                try transaction.execute(
                    """
                    insert into waiting_card (school_id, person_number, number, written, kind)
                    values (\(school), \(number), \(line.number.text), \(line.written), \(line.kind.rawValue))
                    on conflict do nothing
                    """)
                report.waiting += 1
                continue
            }
            do {
                let assign: AssignCard = AssignCard(
                    person: person, number: line.number, written: line.written, kind: line.kind, opensAgain: false,
                    keepsKind: line.lacksKind)
                switch try assign.run(in: transaction, outbox: outbox) {
                case .assigned: report.assigned += 1
                case .unchanged: report.unchanged += 1
                }
            } catch AssignCard.Refused.belongsToSomebodyElse {
                report.bad.append(BadLine(line: line.row, why: Sentence("The card %@ is somebody else's.", line.written)))
            } catch AssignCard.Refused.hasLeft {
                report.bad.append(BadLine(line: line.row, why: Sentence("Nobody at the school is called so.")))
            } catch AssignCard.Refused.isTemporary {
                let why = Sentence("The card %@ is one of the school's temporary cards.", line.written)
                report.bad.append(BadLine(line: line.row, why: why))
            }
        }
        return report
    }

    /// Gives the cards that waited for people of these numbers.
    static func applyWaiting(for numbers: [String], in transaction: borrowing Transaction, outbox: Outbox) throws {
        guard !numbers.isEmpty else { return }
        let waiting = try transaction.records(
            """
            delete from waiting_card where person_number = any(\(numbers))
            returning school_id, person_number, kind, number, coalesce(written, number) as written
            """
        ) { row -> (school: UUID, line: Line?) in
            let (school, whose): (UUID, Whose) = try (row["school_id"], .number(row["person_number"]))
            let (kind, number, written): (String, String, String) = try (row["kind"], row["number"], row["written"])
            let line = (try? CardNumber(number, as: .hex)).map {
                Line(row: 0, whose: whose, kind: Carrier(rawValue: kind) ?? .serviceCard, number: $0, written: written)
            }
            return (school, line)
        }
        for (school, rows) in Dictionary(grouping: waiting, by: \.school) {
            _ = try ImportCards(lines: rows.compactMap(\.line), unreadable: [], school: school).run(in: transaction, outbox: outbox)
        }
    }

    /// How many cards wait for their people.
    static func waiting(in transaction: borrowing Transaction) throws -> Int {
        try transaction.first("select count(*) from waiting_card", as: Int.self) ?? 0
    }
}
