import Events
import Foundation
import Kernel
import Web

/// Who changed what about whom, and when.
struct AuditPage: Page {
    static let template = "audit/index"

    struct Entry: Encodable, Sendable {
        let id: UUID
        let when: String
        let what: String
        let by: String
        let about: String?
        let aboutLink: String?
        let detail: String?
    }

    let title: String
    let section = "staff"
    /// The person it is narrowed to.
    let person: UUID?
    let personName: String?
    let name: Field
    let kind: Field
    let from: Field
    let to: Field
    let entries: [Entry]
    let isEmpty: Bool
    let empty: StateBlock
    /// The next page.
    let older: String?

    init(
        _ visit: Visit, _ found: [AuditLog.Entry], filter: AuditFilter, person: UUID?, personName: PersonName?, isDirector: Bool,
        wrong: [String: String]
    ) {
        title = visit.tr("Log of changes")
        self.person = person
        self.personName = personName?.full
        name = .text("q", visit.tr("Name of who did it or whom it concerns"), value: filter.text, type: "search", most: 100)
        var kinds: [(kind: AuditKind?, title: String)] = [(nil, visit.tr("all entries")), (.files, visit.tr("downloaded files"))]
        kinds.append((.bankDetails, visit.tr("changes of bank details")))
        kinds.append((.apiKeys, visit.tr("keys of programs and their use")))
        if isDirector { kinds.append((.categories, visit.tr("categories of free meals"))) }
        kind = .choice(
            "kind", visit.tr("What to show"), kinds.map { Field.Choice($0.kind?.rawValue ?? "all", $0.title, isChosen: $0.kind == filter.kind) })
        from = .day("from", visit.tr("From the day"), value: filter.fromText, wrong: wrong["from"])
        to = .day("to", visit.tr("To the day"), value: filter.toText, wrong: wrong["to"])
        let pageSize = AuditFilter.pageSize
        entries = found.prefix(pageSize).map { entry in
            Entry(
                id: entry.id, when: visit.format.moment(entry.at, now: visit.now),
                what: entry.action.map { visit.tr($0.text) } ?? entry.rawAction,
                by: entry.by?.full ?? entry.detail[Audit.authorKey].map { visit.tr($0) } ?? visit.tr("the installation"),
                about: entry.aboutID == entry.byID ? nil : entry.about?.full,
                aboutLink: entry.aboutID == entry.byID ? nil : entry.aboutID.map { Routes.address("/identity/audit", query: ["person": $0]) },
                detail: entry.detail.isEmpty ? nil : visit.facts(entry.detail.filter { $0.key != Audit.authorKey }))
        }
        isEmpty = entries.isEmpty
        empty = .empty(visit.tr("Nothing was changed"), visit.tr("Nothing in the log fits what you look for."))
        older = found.count > pageSize ? filter.address(after: found[pageSize - 1].id) : nil
    }
}

/// What somebody looks for in the log, as it stands in the address.
struct AuditFilter: Sendable, Equatable {
    /// The entries of one page.
    static let pageSize: Int = 12
    var text = ""
    var fromText = ""
    var toText = ""
    var person: UUID?
    var kind: AuditKind?

    /// The address of the page after an entry.
    func address(after id: UUID) -> String {
        func given(_ text: String) -> String? { text.isEmpty ? nil : text }
        return Routes.address(
            "/identity/audit",
            query: ["q": given(text), "kind": kind?.rawValue, "from": given(fromText), "to": given(toText), "person": person, "after": id])
    }
}

extension Visit {
    /// «role: cashier; class: 7 «Б»» in the reader's language.
    func facts(_ detail: [String: String]) -> String {
        detail.sorted { $0.key < $1.key }.map { key, value in
            let words = Role(rawValue: value).map { tr($0.english) } ?? Day(value).map(fullDate) ?? tr(value)
            return "\(tr(key)): \(words)"
        }.joined(separator: "; ")
    }
}
