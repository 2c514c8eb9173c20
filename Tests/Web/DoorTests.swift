import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import JWTKit
import Kernel
import Logging
import Messaging
import Postgres
import Support
import Synchronization
import Testing

@testable import Web

private struct Hello: Page {
    static let template = "state-page"
    let title = "Hello"
    let section = ""
    let heading: String
    let sentence = "<script>"
    let detail: String? = nil
    let link: String? = nil
    let linkTitle: String? = nil
    let icon = "icons/information"
}

/// A value that a route fills and a test reads.
final class Kept<Value: Sendable>: Sendable {
    private let value: Mutex<Value>
    init(_ value: Value) { self.value = Mutex(value) }
    func withLock<Result>(_ body: (inout sending Value) -> sending Result) -> sending Result { value.withLock(body) }
}

/// What stands at every door: who comes in, who is sent where, and that nothing else is told.
@Suite(.database(.messaging, DirectoryParts.migrations)) struct DoorTests {
    let database = TestDatabase.current.database
    let key = ES256PrivateKey()
    let keyID = UUID.v7()
    /// Sees the diary, and does not answer for the child.
    let mother = UUID.v7()
    let father = UUID.v7()
    let director = UUID.v7()
    let child = UUID.v7()
    let school = UUID.v7()
    let strangerSchool = UUID.v7()
    let stranger = UUID.v7()
    let looked = Kept<[WebHost.Look]>([])

    func withClient(
        clock: @escaping @Sendable () -> Date = { Date() }, maximumStreams: Int = .max,
        _ body: @escaping @Sendable (TestClient) async throws -> Void
    ) async throws {
        let (key, keyID, mother, child, school, father, director) = (key, keyID, mother, child, school, father, director)
        let (stranger, strangerSchool) = (stranger, strangerSchool)
        try await database.transaction { tx in
            try Directory.apply([Told(SchoolChanged(schoolID: school, version: 1, name: "Школа", timeZone: "Asia/Kamchatka", modules: [], contacts: [], ended: false))], in: tx)
            try Directory.apply([Told(PupilChanged(personID: child, version: 1, schoolID: school, classID: nil, accountNumber: "0000000001", pupilCode: "I1", rosterNumber: nil, ended: false))], in: tx)
            try Directory.apply([Told(SchoolChanged(schoolID: strangerSchool, version: 1, name: "Чужая", timeZone: "Europe/Kaliningrad", modules: [], contacts: [], ended: false))], in: tx)
            try Directory.apply([Told(PupilChanged(personID: stranger, version: 1, schoolID: strangerSchool, classID: nil, accountNumber: "0000000002", pupilCode: "I2", rosterNumber: nil, ended: false))], in: tx)
            try Directory.apply([Told(RightsChanged(personID: mother, version: 3, roles: [], children: [Guardianship(childID: child, topics: [.diary], isPrimary: false, until: nil)]))], in: tx)
            try Directory.apply(
                [
                    Told(RightsChanged(personID: father, version: 3, roles: [], children: [Guardianship(childID: child, topics: [.diary], isPrimary: true, until: nil)])),
                    Told(RightsChanged(personID: director, version: 3, roles: [RoleHeld(schoolID: school, role: .director)], children: [])),
                ], in: tx)
            try Directory.apply(
                [Told(SigningKeyChanged(keyID: keyID, version: 1, algorithm: "ES256", publicKey: key.publicKey.pemRepresentation, validFrom: Date(timeIntervalSinceNow: -9), validUntil: Date(timeIntervalSinceNow: 999), ended: false))], in: tx)
        }
        var book = RouteBook(service: "test")
        book.page("/test/children/{child}/diary", .seeDiary, about: .child(parameter: "child")) { Hello(heading: "diary \($0.zone.identifier)") }
        book.page("/test/children/{child}/money", .seeMoney, about: .child(parameter: "child")) { _ in Hello(heading: "money") }
        book.post("/test/children/{child}/diary", .seeDiary, about: .child(parameter: "child"), inputs: Input.raw("a").optional) {
            .seeOther("/done?\(try await $0.form()["a"] ?? "")")
        }
        book.page("/test/diary", .seeDiary, about: .oneself) { _ in Hello(heading: "all diaries") }
        book.report("/test/report", .seeDiary, about: .oneself) { _ in Hello(heading: "report") }
        book.get("/test/first", .seeDiary, about: .oneself) { _ in .seeOther("/test/diary") }
        book.page("/test/letters", .chooseAlerts, about: .oneself) { _ in Hello(heading: "letters") }
        book.page("/test/desk", .seeDiary, about: .anySchool) { visit in
            visit.looks(at: child)
            return Hello(heading: "found")
        }
        let till: PresentedDevice = PresentedDevice(id: UUID(), schoolID: UUID(), name: "Буфет")
        book.device(.post, "/test/device", { key in key == "right" ? till : nil }) { _ in .json(["ok": true]) }
        book.page("/test/children/{child}/note/{note}", .seeDiary, about: .child(parameter: "child")) { visit -> Hello in
            _ = try visit.uuid("note")
            throw Problem.notFound
        }
        book.form(
            "/test/children/{child}/limit", .seeDiary, about: .child(parameter: "child"),
            again: { visit, errors in Hello(heading: "typed \(try await visit.form()["limit"] ?? "") \(errors["limit"] ?? "")") }
        ) { _ in throw FieldErrors(["limit": "too <much>"]) }
        book.live("/test/children/{child}/live", .seeDiary, about: .child(parameter: "child")) { _ in
            AsyncStream { continuation in
                continuation.yield(ServerEvent("change", "<p>1</p>\n<p>2</p>"))
                continuation.finish()
            }
        }
        book.live("/test/children/{child}/board", .seeDiary, about: .child(parameter: "child")) { _ in AsyncStream { $0.finish() } }
        book.poll(insteadOf: "/test/children/{child}/live") { LivePoll([ServerEvent("change", $0.liveCursor ?? "all")], cursor: "next") }
        book.device(.post, "/test/nobody", { _ in till }) { _ in throw Problem(.notFound, "Nobody has this card") }
        book.open(.get, "/test/open") { .page(Hello(heading: $0.isSignedIn ? "in" : "out")) }
        let router = Router()
        let looked = looked
        WebHost(
            pages: try Pages(nil, prefix: "/test"), database: database, publicAddress: "https://school.test", logger: Logger(label: "test"),
            maximumStreams: maximumStreams, clock: clock, looks: { look in looked.withLock { $0.append(look) } }
        ).register(book, on: router)
        try await Application(router: router).test(.router) { try await body($0) }
    }

    func token(of person: UUID? = nil, rights: Int64 = 3, now: Date = Date(), by other: ES256PrivateKey? = nil, kid: UUID? = nil) async throws -> String {
        let keys = JWTKeyCollection()
        let id = JWKIdentifier(string: (kid ?? keyID).text)
        await keys.add(ecdsa: other ?? key, kid: id)
        let kids = [SessionToken.Kid(id: child, name: "Маша", accent: "sea")]
        return try await keys.sign(SessionToken(person: person ?? mother, session: .v7(), rights: rights, name: "Ольга", kids: kids, now: now), kid: id)
    }

    func get(_ client: TestClient, _ path: String, _ token: String?, accept: String = "text/html") async throws -> TestResponse {
        var headers: HTTPFields = [.accept: accept]
        if let token { headers[.cookie] = "\(SessionToken.cookie)=\(token)" }
        return try await client.execute(uri: path, method: .get, headers: headers)
    }
}
