import Foundation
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

/// A wrong link fails here and not under a reader's finger.
@Suite("Addresses") struct AddressTests {
    private static let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()

    @Test("every address in Swift, templates and the menu is a route's, and none is put together by hand") func sources() async throws {
        var routes = try await Self.routes(of: IdentityService.self)
        routes += try await Self.routes(of: LedgerService.self)
        routes += try await Self.routes(of: CanteenService.self)
        routes += try await Self.routes(of: AccessService.self)
        routes += try await Self.routes(of: JournalService.self)
        routes += try await Self.routes(of: NotifierService.self)
        let check = AddressCheck(routes: Set(routes))
        let swift = try Self.files(ending: ".swift")
        let templates = try Self.files(ending: ".mustache")
        #expect(swift.count > 500 && templates.count > 200)
        // The export of a child's data puts the addresses of his files together in its statement, from a beginning that is no route.
        let inStatement = "«/journal/children/{}/» is put together by hand"
        for (path, text) in swift {
            for problem in check.problems(inSwift: text, isShared: path.hasPrefix("Shared/")) {
                expect(path == "Services/Journal/WhatIsKept.swift" && problem.contains(inStatement), "\(path):\(problem)")
            }
        }
        for (path, text) in templates {
            for problem in check.problems(inTemplate: text) { Issue.record("\(path): \(problem)") }
        }
        let menu = try String(contentsOf: Menu.file, encoding: .utf8).split(separator: "\"").filter { $0.hasPrefix("/") }
        #expect(menu.contains("/journal/diary"))
        for address in menu { #expect(check.leadsSomewhere(String(address)), "menu.json: «\(address)» is no route") }
    }

    private let example = AddressCheck(routes: ["/shop/orders", "/shop/orders/{order}", "/shop/orders/{order}/withdrawal"])

    @Test(
        "the check finds a wrong route, a wrong number of values and an address made by hand",
        arguments: [
            (#"Routes.address("/shop/orders/{order}", pick(a, b), query: ["a": 1, "b": 2], fragment: "x")"#, nil),
            (#"let all = "/shop/orders.json?page=2" // "/shop/gone""#, nil),
            (#"func add(to book: inout RouteBook) { let one = "/shop/orders/{order}"; book.post("\(one)/withdrawal") }"#, nil),
            (#"Routes.address("/shop/orders/{id}", id)"#, "«/shop/orders/{id}» is in no route book"),
            (#"Routes.address("/shop/orders/{order}")"#, "«/shop/orders/{order}» takes 1 values and is given 0"),
            (#"Routes.address(route, id)"#, "the route is no literal"),
            (#"link("/shop/order")"#, "«/shop/order» is no route"),
            (#"link("/shop/orders/\(id)")"#, "«/shop/orders/{}» is put together by hand; use Routes.address"),
            (#"link("\(address)/withdrawal")"#, "«{}/withdrawal» is put together by hand; use Routes.address"),
            (#"link("\(address)?page=\(page)")"#, "«{}?page={}» is put together by hand; use Routes.address"),
        ] as [(String, String?)]) func swift(source: String, problem: String?)
    {
        expectEqual(example.problems(inSwift: source), problem.map { ["1: \($0)"] } ?? [])
    }

    @Test("the check finds a wrong address in a template") func template() {
        let right = #"<a href="/shop/orders/{{id}}{{#page}}?page={{.}}{{/page}}"><form action="{{address}}/withdrawal">"#
        expectEqual(example.problems(inTemplate: right), [])
        let wrong = #"<a href="/shop/order/{{id}}"><form action="{{address}}/withdraw"><p data-live="{{#on}}/shop/live{{/on}}">"#
        expectEqual(
            example.problems(inTemplate: wrong),
            [
                "«/shop/order/{}» is no route", "«{}/withdraw» is no route", "«/shop/live» is no route",
            ])
    }

    /// The routes of a service's book, and what `WebHost` serves beside them.
    private static func routes<S: SchoolService>(of service: S.Type) async throws -> [String] {
        let book = try await TestDatabase.with(S.migrations) { S.routes(try await S.parts(database: $0.database)) }
        let assets = try Assets(S.bundle, prefix: book.prefix)
        let beside = ["openapi.json", "offline"] + assets.files.keys.map { "assets/\($0)" }
        return book.routes.map(\.path) + beside.map { "\(book.prefix)/\($0)" }
    }

    private static func files(ending: String) throws -> [(path: String, text: String)] {
        try ["Services", "Shared"].flatMap { folder in
            try FileManager.default.subpathsOfDirectory(atPath: root.appending(path: folder).path).filter { $0.hasSuffix(ending) }.map {
                ("\(folder)/\($0)", try String(contentsOf: root.appending(path: "\(folder)/\($0)"), encoding: .utf8))
            }
        }
    }
}
