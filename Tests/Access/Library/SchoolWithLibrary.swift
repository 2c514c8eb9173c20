import Directory
import Events
import Foundation
import Hummingbird
import JWTKit
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Web

@testable import Access

/// A school with a class of five, two families, a librarian and a class teacher, behind its real routes.
struct SchoolWithLibrary: Sendable {
    let database = TestDatabase.current.database
    let outbox = Outbox(service: "access")
    let school = UUID.v7()
    let schoolClass = UUID.v7()
    let pupils = (0..<5).map { _ in UUID.v7() }
    let mother = UUID.v7()
    let otherMother = UUID.v7()
    let librarian = UUID.v7()
    let teacher = UUID.v7()
    let gateGuard = UUID.v7()
    let secretary = UUID.v7()
    let now = Date()
    private let key = ES256PrivateKey()
    private let keyID = UUID.v7()

    static let names = ["Белова Маша", "Волков Егор", "Гусева Анна", "Дятлов Пётр", "Ежова Нина"]
    /// Masha's card.
    static let card = "0001234567"

    var masha: UUID { pupils[0] }
    var today: Day { SchoolZone.moscow.day(of: now) }
    var counter: LibraryCounter { LibraryCounter(school: school, librarian: librarian, today: today, now: now, outbox: outbox) }

    func open() async throws {
        let school = self
        let outbox = outbox
        try await database.transaction { tx in
            try school.settle(in: tx)
            try AssignCard(person: school.masha, number: CardNumber(Self.card), written: Self.card, kind: .serviceCard)
                .run(in: tx, outbox: outbox)
        }
    }

    private func settle(in tx: borrowing Transaction) throws {
        func rights(_ person: UUID, _ roles: [RoleHeld], _ children: [UUID] = []) -> Told<RightsChanged> {
            let grants = children.map { Guardianship(childID: $0, topics: Topic.allCases, isPrimary: true, until: nil) }
            return Told(RightsChanged(personID: person, version: 1, roles: roles, children: grants))
        }
        let signing = SigningKeyChanged(
            keyID: keyID, version: 1, algorithm: "ES256", publicKey: key.publicKey.pemRepresentation,
            validFrom: Date(timeIntervalSince1970: 0),
            validUntil: .distantFuture, ended: false)
        try Directory.apply([Told(signing)], in: tx)
        let record = SchoolChanged(
            schoolID: school, version: 1, name: "Набережная", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
        try Directory.apply([Told(record)], in: tx)
        try Directory.apply(
            [Told(ClassChanged(classID: schoolClass, schoolID: school, version: 1, grade: 7, letter: "Б", ended: false))], in: tx)
        let people = zip(pupils, Self.names).map { id, name in
            let parts = name.split(separator: " ").map(String.init)
            return Told(
                PersonChanged(
                    personID: id, version: 1, name: PersonName(surname: parts[0], given: parts[1], patronymic: nil), gender: .female,
                    accent: .sea,
                    rosterNumber: nil, schoolID: school, classID: schoolClass, isPupil: true, ended: false))
        }
        try Directory.apply(people, in: tx)
        let places = pupils.enumerated().map { place, id in
            Told(
                PupilChanged(
                    personID: id, version: 1, schoolID: school, classID: schoolClass, accountNumber: "027000000\(place)",
                    pupilCode: "I44F2EUE\(place)", rosterNumber: nil, ended: false))
        }
        try Directory.apply(places, in: tx)
        try Directory.apply(
            [
                rights(mother, [], [masha]), rights(otherMother, [], [pupils[1]]),
                rights(librarian, [RoleHeld(schoolID: school, role: .librarian, classID: nil)]),
                rights(teacher, [RoleHeld(schoolID: school, role: .classTeacher, classID: schoolClass)]),
                rights(gateGuard, [RoleHeld(schoolID: school, role: .gateGuard, classID: nil)]),
                rights(secretary, [RoleHeld(schoolID: school, role: .secretary, classID: nil)]),
            ], in: tx)
    }

    /// A book with so many copies; their numbers begin with its own.
    func book(
        _ title: String, _ kind: BookFacts.Kind = .fiction, copies: Int, numbered first: Int? = nil, grades: Grades? = nil
    ) async throws -> UUID {
        let id = UUID.v7()
        let school = school
        let now = now
        try await database.transaction { tx in
            try KeepBook(school: school, facts: BookFacts(kind: kind, title: title, grades: grades)).add(id, in: tx, at: now)
            let keep = KeepCopies(school: school, book: id)
            if let first {
                try keep.add(numbers: (0..<copies).map { "\(first + $0)" }, in: tx)
            } else {
                try keep.add(count: copies, in: tx)
            }
        }
        return id
    }

    func lend(_ wanted: LibraryCounter.Wanted, to reader: UUID, until: Day? = nil, id: UUID = .v7()) async throws -> Loan {
        let counter = counter
        return try await database.transaction { try counter.lend(wanted, to: reader, until: until, id: id, in: $0) }
    }

    func open(of reader: UUID) async throws -> [Loan] { try await database.read { try Loan.open(of: [reader], in: $0) } }

    /// What others have heard of books.
    func said() async throws -> Int {
        try await database.rows("select count(*) from outbox where type = \(LoanChanged.name)", as: Int.self).first ?? 0
    }

    func story(_ tell: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        try await open()
        let parts = try await AccessService.parts(database: database)
        let router = Router()
        WebHost(pages: parts.pages, database: parts.database, publicAddress: parts.publicAddress, logger: Logger(label: "test"))
            .register(AccessRoutes(parts: parts, users: nil).book, on: router)
        try await Application(router: router).test(.router) { try await tell($0) }
    }

    func browser(_ client: TestClient, _ person: UUID) async throws -> Browser {
        let kids = [mother: [masha], otherMother: [pupils[1]]][person] ?? []
        let keys = await JWTKeyCollection().add(ecdsa: key, kid: JWKIdentifier(string: keyID.text))
        let token = SessionToken(
            person: person, session: .v7(), rights: pupils.contains(person) ? 0 : 1, name: "Кто-то",
            kids: kids.map { SessionToken.Kid(id: $0, name: "Маша", accent: "sea") },
            isPupil: pupils.contains(person), sections: [librarian: ["library-desk"], gateGuard: ["gate", "early-leave"]][person] ?? [])
        return Browser(client, cookies: [SessionToken.cookie: try await keys.sign(token, kid: JWKIdentifier(string: keyID.text))])
    }
}
