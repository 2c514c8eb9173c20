import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Families that have asked to be informed, and where the responsible employee finds one that asks now (AX-07).
struct ApplicationsPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let note: String
        let address: String
    }

    static let template = "applications/index"
    let title: String
    let section = "messages"
    let words: Field
    /// Who was looked for.
    let found: [Row]
    let hasFound: Bool
    let rows: [Row]
    let hasRows: Bool
    let empty: StateBlock?
    let done: String?
}

/// Adults who answer for a pupil of the reader's schools.
struct Applicants: Sendable {
    let schools: Set<UUID>
    let children: [UUID: [ChildRecord]]

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        var children: [UUID: [ChildRecord]] = [:]
        let own = try Directory.schools(of: visit.viewer, .managePeople, in: tx)
        schools = Set(own.map(\.id))
        for school in own {
            let pupils = Dictionary(try Directory.pupils(ofSchool: school.id, in: tx).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
            let all = try Directory.guardians(ofChildren: Array(pupils.keys), topic: .attendance, on: visit.today, in: tx)
            for one in all { children[one.guardianID, default: []] += [pupils[one.childID]].compactMap(\.self) }
        }
        self.children = children
    }

    /// The adults whose name, or whose child's name, matches the search.
    func called(_ words: String, in tx: borrowing Transaction) throws -> [UUID] {
        let people = try Directory.people(Array(children.keys), in: tx)
        return children.filter { person, children in
            SearchWords.match(words, in: people[person]?.name.full ?? "")
                || children.contains { SearchWords.match(words, in: $0.name?.full ?? "") }
        }.keys.sorted()
    }
}

extension ApplicationsPage {
    struct Query: Inputs {
        let words = Input.search(.tr("Surname of the child or the parent"))
        /// Whether an application has just ended, or was recorded.
        let hasEnded = Input<Bool>.choice("done", among: [(text: "1", value: false, title: nil), (text: "end", value: true, title: nil)])
    }

    static let query = Query()
    private static let maximumFound = 50

    init(for visit: Visit, _ database: Database) async throws {
        let search = Search(Self.query.words, for: visit)
        let (words, today) = (search.words, visit.today)
        let read = try await database.read { tx -> (found: [UUID], all: [InformationApplication], people: Correspondents) in
            let applicants = try Applicants(for: visit, in: tx)
            let found = words.isEmpty ? [] : Array(try applicants.called(words, in: tx).prefix(Self.maximumFound))
            // One paper that holds for several schools of the reader stands there once.
            var seen: Set<[String]> = []
            let all = try InformationApplication.of(Array(applicants.children.keys), at: applicants.schools, in: tx)
                .filter { seen.insert([$0.personID.text, $0.email, $0.phone]).inserted }
            return (found, all, try Correspondents(of: Set(found + all.map(\.personID)), at: applicants.schools, on: today, in: tx))
        }
        func row(_ person: UUID, _ note: String) -> Row {
            Row(name: read.people.name(person, visit), note: note, address: Routes.address("/notifier/applications/{person}", person))
        }
        let found = read.found.map { row($0, read.people.what($0, visit) ?? "") }
        let rows = read.all.map { one in
            row(
                one.personID,
                [
                    read.people.what(one.personID, visit), visit.format.date(one.day, thisYear: today.year), one.phone, one.email,
                ].compactMap(\.self).joined(separator: " · "))
        }
        let empty: StateBlock? =
            !words.isEmpty && found.isEmpty
            ? .empty(visit.tr("Nobody was found"), visit.tr("Write the surname of the child or of the parent."))
            : words.isEmpty && rows.isEmpty
                ? .empty(visit.tr("No applications yet"), visit.tr("Find the parent who has brought one.")) : nil
        self.init(
            title: visit.tr("Applications to be informed"),
            words: search.field, found: found,
            hasFound: !found.isEmpty, rows: rows, hasRows: !rows.isEmpty, empty: empty,
            done: visit.query(Self.query.hasEnded).map {
                $0 ? visit.tr("The application has ended.") : visit.tr("The application is recorded.")
            })
    }
}
