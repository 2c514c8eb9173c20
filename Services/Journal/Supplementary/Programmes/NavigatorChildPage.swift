import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What the navigator searches by: the child's birthday, and from where lessons should be near (SE-10, DO-3).
///
/// No address is looked up anywhere else: one is near an organisation that is here, or has coordinates from a map.
struct NavigatorChildPage: Page {
    static let template = "programmes/child"
    let title: String
    let section = "navigator"
    let name: String
    let accent: String
    let address: String
    let back: String
    let fields: [Field]
    let saved: String?
}

extension NavigatorChildPage {
    private struct Reading {
        let child: ChildRecord
        let born: Day?
        let near: ConvenientAddress?
        /// The open organisations that have coordinates.
        let organisations: [Organisation]
        let names: [UUID: String]
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let child = try visit.uuid("child")
        let form = try await FormRenderer(for: visit, errors: errors)
        let read = try await database.read { tx in
            guard let record = try Directory.child(child, in: tx) else { throw Problem.notFound }
            let open = try Organisation.open(in: tx).filter { $0.place != nil }
            return Reading(
                child: record, born: try NavigatorChild.born(child, in: tx), near: try ConvenientAddress.of(visit.viewer.personID, in: tx),
                organisations: open,
                names: try Organisation.names(of: open.map(\.id), in: tx))
        }
        let (record, near, open) = (read.child, read.near, read.organisations)
        title = visit.tr("For the search")
        name = record.name?.given ?? record.pupilCode
        accent = record.accent.rawValue
        address = Routes.address("/journal/children/{child}/navigator", child)
        back = Routes.address("/journal/programmes", query: ["child": child])
        let here = open.first { $0.place == near?.place }
        let places = open.map { one -> (value: UUID?, title: String) in
            (one.id, [read.names[one.id] ?? "", one.address].filter { !$0.isEmpty }.joined(separator: ", "))
        }.sorted { $0.title < $1.title }
        let inputs = NavigatorChildForm.inputs
        let elsewhere = here == nil ? near?.place : nil
        fields = [
            form.field(inputs.born, read.born), form.field(inputs.near, here?.id, among: places, blank: visit.tr("Not given")),
            form.field(inputs.place, elsewhere),
        ]
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
    }
}
