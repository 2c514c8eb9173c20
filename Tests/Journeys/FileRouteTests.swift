import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import Ledger
@testable import Notifier
@testable import Web

/// Reads the route books, so a new file or upload is held to the log and the turns from its first day.
@Suite("Routes of files", .database(JournalService.migrations)) struct FileRouteTests {
    private let database = TestDatabase.current.database

    /// Parts of the addresses of files that list no people. Ledger knows no names (D-05).
    private static let nameless: [String] = [
        "/ledger/", "-example", "/plan.xlsx", "/gift", "/kitchen/day.pdf", "/till/goods.",
        // These hold counts by school or by grade.
        "/municipalities/{municipality}/today.xlsx", "/municipalities/{municipality}/coverage.", "/schools/{school}/coverage.",
        "/caterers/{caterer}/portions.xlsx",
        // These hold a department's rates and dates, and the schools that follow them.
        "/municipalities/{municipality}/categories.xlsx", "/municipalities/{municipality}/terms.xlsx",
    ]
    /// Fields whose files are stored unread.
    private static let attachments: Set = ["files", "pictures"]

    @Test("Every file and import waits its turn, and every file with names reaches the log") func declared() async throws {
        let services: [any SchoolService.Type] = [
            IdentityService.self, LedgerService.self, CanteenService.self, AccessService.self, JournalService.self, NotifierService.self,
        ]
        let command = try #require(EventCatalogue.commands.first { $0.command.name == RecordExport.name })
        var contents: [FileContents] = []
        for service in services {
            for route in service.routes(try await service.parts(database: database)).routes {
                guard case .permitted = route.door else { continue }
                let isImport = (route.inputs?.definitions ?? []).contains { $0.control == .file && !Self.attachments.contains($0.name) }
                if isImport || route.file != nil { #expect(route.isHeavy, "\(route.path) does not wait its turn") }
                if isImport {
                    #expect(route.isLong != nil, "\(route.path) is not declared by book.markImport")
                    expectEqual(route.inputs?.definitions.contains { $0.name == "text" }, true, "\(route.path) takes no pasted cells")
                }
                guard let file = route.file else {
                    #expect(!route.path.contains(".") || route.path.hasSuffix(".ics"), "\(route.path) is not declared by book.file")
                    continue
                }
                contents.append(file.contents)
                if file.contents == .noNames {
                    #expect(Self.nameless.contains { route.path.contains($0) }, "does \(route.path) really list nobody?")
                } else {
                    #expect((command.senders + [command.receiver]).contains(file.service), "\(file.service) may not write to the log")
                }
            }
        }
        expectEqual(NamedPaper.allCases.filter { !contents.contains(.names($0)) }, [])
    }

    @Test("A paper of the staff is logged once, with its class or pupil and no name; a family's, HEAD and a refusal are not")
    func logged() async throws {
        var school = EdgeSchool()
        try await school.settle(in: database)
        _ = try await World.OfJournal.settle(school.world, in: database)
        try await school.teach(in: database)
        let world = school.world
        let card = "/journal/children/\(world.child.text)/results.pdf"
        let book = "/journal/classes/\(world.ownClass.text)/book.pdf"
        let pages = Routes.address("/journal/groups/{group}/register.pdf", world.ownClass, query: ["subject": "Алгебра"])
        let requests: [(HTTPRequest.Method, String, String, HTTPResponse.Status)] = [
            (.get, card, "mother", .ok), (.get, book, "mother", .notFound), (.head, card, "staff", .ok), (.get, card, "staff", .ok),
            (.get, book, "staff", .ok), (.get, pages, "staff", .ok), (.get, "/journal/report.xlsx", "staff", .ok),
            (.get, "/journal/reports/own/view.xlsx", "staff", .ok),
        ]
        let router = try JournalService.router(try await JournalService.parts(database: database))
        try await Application(router: router).test(.router) { [school] client in
            for (method, address, reader, status) in requests {
                let answer = try await client.execute(uri: address, method: method, headers: school.head(of: reader))
                expectEqual(answer.status, status, "\(reader) at \(address)")
            }
        }
        struct Message: Decodable { let data: RecordExport }
        let lines = try await database.rows(
            "select convert_from(body, 'UTF8') from outbox where type = \(RecordExport.name) order by seq", as: String.self
        ).map { try EventCoding.decoder.decode(Message.self, from: Data($0.utf8)).data }
        let name = ClassName(grade: 7, letter: "Б").text
        expectEqual(lines.map(\.paper), ["reportCard", "classBook", "subjectPages", "report", "report"])
        expectEqual(lines.map(\.fileName), ["results.pdf", "book.pdf", "register.pdf", "report.xlsx", "view.xlsx"])
        expectEqual(lines.map(\.classes), [nil, name, name, nil, nil])
        expectEqual(lines.map(\.pupilID), [world.child, nil, nil, nil, nil])
        #expect(lines.allSatisfy { $0.schoolID == world.school && $0.takenBy == school.staff })
    }
}
