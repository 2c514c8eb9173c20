import Directory
import Events
import Foundation
import Kernel
import Web

/// Everything that is kept about a person, to read and to print; its JSON is the same for a program.
struct ExportPage: Page {
    static let template = "export/show"

    struct Fact: Encodable, Sendable {
        let label: String
        let value: String
    }

    struct Row: Encodable, Sendable {
        let facts: [Fact]
    }

    struct Part: Encodable, Sendable {
        let table: String
        let title: String
        let rows: [Row]
    }

    let title: String
    let section = "profile"
    let person: UUID
    let name: String
    let isOfChild: Bool
    let parts: [Part]
    let file: String
    let deletion: String
    /// The files of all services, one after the other: what makes the whole package.
    let files: [ProfileSafety.Link]
    let package: String
    let others: [ProfileSafety.Link]

    init(_ visit: Visit, _ export: PersonalExport, name: PersonName, child: UUID?) {
        title = visit.tr("What is kept")
        person = export.personID
        self.name = name.full
        isOfChild = child != nil
        file = (child.map { Routes.address("/identity/children/{child}/export", $0) } ?? "/identity/profile/export") + ".json"
        deletion = child.map { Routes.address("/identity/children/{child}/deletion", $0) } ?? "/identity/profile/deletion"
        package = "zvonok-\(export.personID.text).json"
        let ownMoney: String? = visit.sections.contains("my-account") && !visit.viewer.isPupil ? "/ledger/kept" : nil
        let studies: String = visit.mentionsMarks ? "Diary and marks" : "Studies"
        let services: [(title: String, address: String?)] = [
            ("People and access", file),
            (studies, child.map { Routes.address("/journal/children/{child}/kept", $0) } ?? "/journal/kept"),
            ("Cards", child.map { Routes.address("/access/children/{child}/kept", $0) } ?? "/access/kept"),
            ("Diet and meals", child.map { Routes.address("/canteen/children/{child}/kept", $0) } ?? "/canteen/kept"),
            ("Letters", child.map { Routes.address("/notifier/children/{child}/kept", $0) } ?? "/notifier/kept"),
            ("Money", child.map { Routes.address("/ledger/children/{child}/kept", $0) } ?? ownMoney),
        ]
        files = services.compactMap { title, address in address.map { ProfileSafety.Link(title: visit.tr(title), address: $0) } }
        parts = export.parts.map { part in
            Part(
                table: part.table, title: visit.tr(part.title),
                rows: part.rows.map { Row(facts: Self.facts(of: $0, in: part, visit)) })
        }
        others = visit.viewer.isPupil || !visit.viewer.children.isEmpty ? ProfileSafety.elsewhere(visit) : []
    }

    /// A row in the reader's words; the file for programs keeps the codes.
    private static func facts(of row: [String?], in part: PersonalExport.Part, _ visit: Visit) -> [Fact] {
        let values = zip(part.labels, row).compactMap { label, value in value.map { (label: label, value: $0) } }
        let service = values.first { $0.label == "Part of the system" }?.value ?? ""
        return values.compactMap { label, value -> Fact? in
            let words: String
            switch (part.table, label) {
            case ("look", "What"): words = visit.tr(LookSection.english(value, service: service))
            case ("look", "Part of the system"): return nil
            case ("invitation", "For whom"): words = visit.tr(InvitationKind(rawValue: value)?.text ?? value)
            default: words = visit.kept(value)
            }
            return Fact(label: visit.tr(label), value: words)
        }
    }
}

/// The wish to be forgotten: what it means, when it is due, how it is taken back.
struct DeletionPage: Page {
    static let template = "export/deletion"
    let title: String
    let section = "profile"
    let name: String?
    let isOpen: Bool
    let mayAsk: Bool
    let refusal: String?
    let requested: String?
    let due: String?
    let warning: String?
    let kept: [String]
    let action: String
    let cancel: String
    let password: Field

    init(_ visit: Visit, _ state: DeletionState, child: (id: UUID, name: PersonName)?, wrong: String? = nil) {
        title = visit.tr("Deletion")
        name = child?.name.full
        isOpen = state.open != nil
        refusal = state.open == nil ? state.rule.refusal.map { visit.tr($0.text) } : nil
        mayAsk = state.open == nil && state.rule.refusal == nil
        requested = state.open.map { visit.format.date(visit.zone.day(of: $0.requestedAt), thisYear: visit.today.year) }
        due = state.open.map { visit.format.date(visit.zone.day(of: $0.dueAt), thisYear: visit.today.year) }
        warning = child == nil && !state.lonely.isEmpty
            ? visit.tr("Nobody else has access to the pages of %@.", state.lonely.map(\.short).joined(separator: ", ")) : nil
        kept = [
            visit.tr("Transactions stay in the school's records for five years, by account number and without a name."),
            visit.tr("An order to pay money out to a bank stays in the books by law, with the recipient who is named in it."),
            visit.mentionsMarks
                ? visit.tr("Marks and attendance stay in the journal of the class by law, without a name.")
                : visit.tr("The class's records of studies and attendance stay by law, without a name."),
            visit.tr("Gate records, cards, remarks, comments, notifications and e-mails are all deleted."),
            visit.tr("If other people mention you in their own texts, your name stays there."),
        ]
            + PersonalRecord.all.compactMap { record -> String? in
                guard case .kept(let why) = record.end, !record.about.isEmpty else { return nil }
                return visit.tr(why)
            }.reduce(into: [String]()) { if !$0.contains($1) { $0.append($1) } }
        action = child.map { Routes.address("/identity/children/{child}/deletion", $0.id) } ?? "/identity/profile/deletion"
        cancel = child.map { Routes.address("/identity/children/{child}/deletion/end", $0.id) } ?? "/identity/profile/deletion/end"
        password = .password("password", visit.tr("Your current password"), wrong: wrong)
    }
}

extension Visit {
    private static let factNames: Set<String> = [
        "role", "class", "subject", "count", "purpose", "version", "left", "second step", "signs in passwords", "added", "changed", "ended",
        "lines refused", "order", "first day", "first day of the year", "first day without rights", "valid until", "name", "gender",
        "birth date", "number", "own phones",
    ]

    /// A kept value as a person reads it: moments and days in his words, the rest as it is.
    func kept(_ value: String) -> String {
        switch value {
        case "yes": return tr("yes")
        case "no": return tr("no")
        default: break
        }
        if let day = Day(value) { return format.date(day, thisYear: 0) }
        let words = value.split(separator: ", ").compactMap { Topic(rawValue: String($0)) }
        if !words.isEmpty, words.map(\.rawValue).joined(separator: ", ") == value {
            return words.map { tr($0.rawValue) }.joined(separator: ", ")
        }
        // Facts of the log: «role: cashier; class: 7 «Б»».
        let facts = value.split(separator: "; ").map { $0.split(separator: ": ", maxSplits: 1).map(String.init) }
        if facts.allSatisfy({ $0.count == 2 && Self.factNames.contains($0[0]) }) {
            return self.facts(Dictionary(facts.map { ($0[0], $0[1]) }, uniquingKeysWith: { first, _ in first }))
        }
        if let moment = Date(iso8601: value) {
            return "\(format.date(zone.day(of: moment), thisYear: 0)), \(format.time(moment))"
        }
        return AuditAction(rawValue: value).map { tr($0.text) } ?? Role(rawValue: value).map { tr($0.english) } ?? tr(value)
    }
}
