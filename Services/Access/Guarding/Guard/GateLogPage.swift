import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The guard's searchable log of passages and refusals.
struct GateLogPage: Page {
    static let template = "guard/log"
    let title: String
    let section = "gate"
    let address: String
    let inside: String
    let who: Field
    let day: Field
    let gate: Field
    let isRefusalsOnly: Bool
    /// The day that is shown, or «All days».
    let period: String
    /// What the log is narrowed to. It stands under the title, since paper does not show the search.
    let narrowedTo: [String]
    let lines: [GateLog.Line]
    let pager: Pager?
}

extension GateLogPage {
    struct Query: Inputs {
        let who = Input.lookup("who", .tr("Name, class or card")).assisted(type: "search").or("")
        let day = Input.day("day", .tr("Day")).optional
        let gate = Input.identifier("gate", .tr("Gate"))
        let refused = Input.tick("refused")
        let before = Input.identifier("before")
    }

    static let query = Query()
    static let pageSize = 30

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let search = Search(Self.query.who, for: visit)
        var errors = FieldErrors()
        let asked: Day? = visit.queryReader.read(Self.query.day, noting: &errors)
        let typed = search.text ?? ""
        let wanted = GateLog(
            school: school, day: asked ?? (typed.isEmpty ? visit.today : nil), device: visit.query(Self.query.gate),
            isRefusalsOnly: visit.isAsked(Self.query.refused), before: visit.query(Self.query.before))
        let read = try await database.read { tx in
            var log = wanted
            if !typed.isEmpty {
                log.search = try GateSearch(typed, at: school, on: wanted.day ?? visit.today, withFormerPupils: true, in: tx)
            }
            let entries = try log.entries(limit: Self.pageSize + 1, in: tx)
            let shown = Array(entries.prefix(Self.pageSize))
            return (
                lines: try log.lines(of: shown, for: visit, in: tx), next: entries.count > shown.count ? shown.last?.id : nil,
                people: log.search?.people ?? [],
                gates: try tx.rows(
                    "select id, place from device where school_id = \(school) order by place, name", as: UUID.self, String.self)
            )
        }
        if let device = wanted.device, !read.gates.contains(where: { $0.0 == device }) { throw Problem.notFound }
        if read.people.count == 1, read.people[0].isPupil { visit.looks(at: read.people[0].id) }
        func page(before: UUID?) -> String {
            Routes.address(
                "/access/schools/{school}/log", school,
                query: [
                    "who": typed.isEmpty ? nil : typed, "day": wanted.day, "gate": wanted.device,
                    "refused": wanted.isRefusalsOnly ? "yes" : nil, "before": before,
                ])
        }
        let form = FormRenderer(for: visit, typed: visit.queryReader.form, errors: errors)
        title = visit.tr("Log of passages")
        address = Routes.address("/access/schools/{school}/log", school)
        inside = Routes.address("/access/schools/{school}/inside", school)
        who = search.field(isFocused: false)
        day = form.field(Self.query.day)
        gate = form.field(Self.query.gate, among: read.gates.map { (value: $0.0, title: $0.1) }, blank: visit.tr("All gates"))
        isRefusalsOnly = wanted.isRefusalsOnly
        period = wanted.day.map { visit.format.date($0, thisYear: visit.today.year) } ?? visit.tr("All days")
        narrowedTo = [
            typed.isEmpty ? nil : "«\(typed)»", read.gates.first { $0.0 == wanted.device }?.1,
            wanted.isRefusalsOnly ? visit.tr("Refusals only") : nil,
        ].compactMap(\.self)
        lines = read.lines
        let steps = Pager(
            visit.tr("Log of passages"), period, before: wanted.before == nil ? nil : page(before: nil), visit.tr("To the newest"),
            after: read.next.map(page(before:)), visit.tr("Earlier passages"))
        pager = wanted.before == nil && read.next == nil ? nil : steps
    }
}
