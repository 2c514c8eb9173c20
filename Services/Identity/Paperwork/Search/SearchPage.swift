import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What the field in the header finds at the reader's school.
struct SearchPage: Page {
    static let template: String = "search/results"

    struct Link: Encodable, Sendable, Equatable {
        let title: String
        let address: String
        /// Whether the address takes a POST.
        var isForm: Bool = false
    }

    struct Hit: Encodable, Sendable {
        let name: String
        /// Nil for a former parent, and for an action that needs a pupil or a class first.
        var address: String?
        var what: String?
        var details: [String] = []
        /// The pupils to whom the office has ended a parent's rights.
        var ended: [FormerParentLine] = []
        /// The actions that the text names, about this pupil or class.
        var links: [Link] = []
    }

    struct Group: Encodable, Sendable {
        /// One of `classes`, `pupils`, `staff`, `parents`, `leavers`, `actions` and `guides`.
        let key: String
        let title: String
        let hits: [Hit]
        /// Says that only the first hits are listed.
        var note: String?
    }

    let title: String
    let section: String = StaffSearch.section
    let text: String
    let groups: [Group]
    /// Tells a teacher whom she can find, and whom to ask about the others. It never depends on a pupil whom she may not find.
    let limits: [String]
    /// The same search at each of the reader's other schools.
    let otherSchools: [Link]
    /// The same search in the alphabetical book, which also has the pupils who moved to another school; nil if somebody is found.
    let book: String?

    static func add(to book: inout RouteBook, _ database: Database) {
        // A faulty catalogue stops the service at its start, and not at the first search.
        _ = SearchCatalogue.shared
        book.page("/identity/search", .searchSchool, about: .anySchool, inputs: StaffSearch.text) { visit in
            try await database.read { try SearchPage(for: visit, in: $0) }
        }
    }

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let text: String = visit.query(StaffSearch.text) ?? ""
        let scope: SearchScope = try SearchScope(visit, in: tx)
        self.text = text
        title = text.isEmpty ? visit.tr("Quick search") : visit.tr("Search: %@", text)
        let results: SearchResults? = text.isEmpty ? nil : try Self.results(for: text, scope, in: tx)
        groups = results?.groups ?? []
        limits = try results.map { scope.findsOnlyOwnPupils && $0.mayMissSomebody } == true ? Self.limits(scope, in: tx) : []
        let others: [SchoolRecord] = text.isEmpty ? [] : scope.otherSchools
        otherSchools = others.map {
            Link(title: $0.name, address: SchoolLinks($0.id).address(Routes.address("/identity/search", query: ["q": text])))
        }
        let offersBook: Bool = !text.isEmpty && results?.mayMissSomebody != false && scope.holdsEverywhere(.keepOrders)
        book = offersBook ? Routes.address("/identity/schools/{school}/alphabetical-book", scope.school.id, query: ["q": text]) : nil
    }

    private static func limits(_ scope: SearchScope, in tx: borrowing Transaction) throws -> [String] {
        let visit: Visit = scope.visit
        let office: [PersonRecord] = try Directory.staff(ofSchool: scope.school.id, roles: [.secretary, .deputyHead], in: tx)
        return [
            visit.tr("You find only the pupils whom you teach, and the classes that you lead."),
            visit.tr("Ask the secretary or a deputy head about other pupils and classes."),
        ] + SearchResults.whoCanHelp(office, visit)
    }

    private static func results(for text: String, _ scope: SearchScope, in tx: borrowing Transaction) throws -> SearchResults? {
        // The digits of an identifier that is pasted from an address name no class or telephone.
        guard UUID(uuidString: text) == nil else { return nil }
        let readings: [SearchQuery] = SearchQuery.readings(of: text, classes: scope.classes)
        let candidates: SearchCandidates = try SearchCandidates(text, readings, scope, in: tx)
        guard let found = SearchFindings.best(of: readings, among: candidates.all, scope) else { return nil }
        let pupils: [UUID] = found.people.filter { $0.kind == .pupil }.prefix(SearchResults.maximumPeople).map(\.id)
        var helpers: [Set<Role>: [PersonRecord]] = [:]
        for roles in Set(found.actions.compactMap(\.entry.helpers)) {
            helpers[roles] = try Directory.staff(ofSchool: scope.school.id, roles: roles, in: tx)
        }
        let labels: ClassmateLabels = try ClassmateLabels(of: pupils, in: tx)
        return SearchResults(scope: scope, found: found, candidates: candidates, labels: labels, helpers: helpers)
    }
}
