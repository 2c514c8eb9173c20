import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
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

@Suite("The catalogue of the staff's search") struct SearchCatalogueTests {
    private let catalogue: SearchCatalogue = .shared

    @Test("every address is a route that admits all who hold the entry's permission") func addresses() async throws {
        var routes: [RouteBook.Route] = try await Self.routes(of: IdentityService.self)
        routes += try await Self.routes(of: LedgerService.self)
        routes += try await Self.routes(of: CanteenService.self)
        routes += try await Self.routes(of: AccessService.self)
        routes += try await Self.routes(of: JournalService.self)
        routes += try await Self.routes(of: NotifierService.self)
        func door(_ method: HTTPRequest.Method, _ address: String) -> RouteBook.Door? {
            routes.first { $0.method == method && Self.steps(of: $0.path) == Self.steps(of: address) }?.door
        }
        let targets: [SearchCatalogue.Target] = catalogue.actions.flatMap { [$0.ofSchool, $0.ofPupil, $0.ofClass].compactMap(\.self) }
        #expect(targets.count > 30)
        for target in targets {
            guard case .permitted(let permission, _)? = door(target.isForm ? .post : .get, target.address) else {
                Issue.record("«\(target.address)» is no route with a permission")
                continue
            }
            for (role, reach) in target.permission.roles {
                expect(permission.roles[role] == reach || permission.roles[role] == .wholeSchool, "\(role) at \(target.address)")
            }
            expect(!target.address(at: .v7(), about: .v7()).contains("{"), "\(target.address)")
        }
        for guide in catalogue.guides {
            guard case .open? = door(.get, guide.address) else {
                Issue.record("«\(guide.address)» is no open route")
                continue
            }
        }
    }

    @Test("it has every guide, and names only sections and modules that exist") func names() {
        expectEqual(Set(Guide.allCases.map(\.address)).subtracting(catalogue.guides.map(\.address)), [])
        let entries: [Menu.Entry] = Navigation.staff + Navigation.talk + [Navigation.letters, Navigation.profile]
        let needed: [Set<String>] = catalogue.actions.compactMap(\.sections) + catalogue.guides.compactMap(\.sections)
        expectEqual(Set(needed.joined()).union(catalogue.sections.keys).subtracting(entries.map(\.section)), [])
        expectEqual(Set(catalogue.actions.compactMap(\.module)).subtracting(SchoolModule.all.map(\.key)), [])
    }

    @Test("every action and guide is the first of its kind for its own title, in both languages") func titles() throws {
        var translations: Catalogue = Catalogue()
        let views: URL = SearchCatalogue.file.deletingLastPathComponent()
        let root: URL = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        try translations.add(root.appending(path: "Shared/Web/Views/ru.po").path)
        try translations.add(views.appending(path: "ru.po").path)
        let kinds: [[(title: String, words: SearchCatalogue.Words)]] = [
            catalogue.actions.map { ($0.title, $0.words) }, catalogue.guides.map { ($0.title, $0.words) },
        ]
        for entries in kinds {
            let titles: [[String]] = entries.map { [$0.title, translations.text($0.title, .russian)] }
            for (place, own) in titles.enumerated() {
                expect(own[0] != own[1], "«\(own[0])» has no Russian")
                for title in own {
                    let typed: [String] = SearchQuery.readings(of: title, classes: []).first?.words ?? []
                    let scores: [Int] = zip(titles, entries).map { catalogue.fit(of: typed, titles: $0, words: $1.words)?.score ?? 0 }
                    expectEqual(scores.indices.filter { scores[$0] >= scores[place] }, [place], "\(title)")
                }
            }
        }
    }

    /// Returns the parts of an address's path, with an empty one for each parameter.
    private static func steps(of address: String) -> [Substring] {
        address.prefix { $0 != "?" && $0 != "#" }.split(separator: "/").map { $0.hasPrefix("{") ? "" : $0 }
    }

    private static func routes<S: SchoolService>(of service: S.Type) async throws -> [RouteBook.Route] {
        try await TestDatabase.with(S.migrations) { S.routes(try await S.parts(database: $0.database)) }.routes
    }
}
