import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support

@testable import Identity

/// Two registers: a municipality with the school of the lists, kept by `keeper`; and a school in none, kept by `pedagogue`.
struct Registers: Sendable {
    let school: School
    let town: UUID
    let member: UUID
    let alone: UUID

    var desk: String { "/identity/schools/\(town.text)/certificates" }

    func page(_ number: String) async throws -> String { "\(desk)/\(try await school.id(number).text)" }

    /// Besides the school of the lists: two namesakes P4 and P5 and the adult P6 there, and P7 at the other school.
    static func open(_ school: School) async throws -> Registers {
        let more = [
            "school.csv": "far,Школа «Дальняя»,Europe/Moscow,canteen,no\n",
            "classes.csv": "far,5А\n",
            "pupils.csv": """
            demo,7Б,P4,Лосев,Илья,Ильич,m,2013-05-14
            demo,7Б,P5,Лосев,Илья,Петрович,m,2013-05-14
            demo,7Б,P6,Старшов,Иван,Ильич,m,2005-01-10
            far,5А,P7,Дальнова,Вера,Ильинична,f,2015-02-02

            """,
            "staff.csv": """
            demo,S5,Реестрова,Нина,Петровна,f,librarian,,,,
            demo,S6,Школьнова,Анна,Петровна,f,socialPedagogue,,,,
            far,S7,Далёкая,Инна,Петровна,f,socialPedagogue,,,,

            """,
        ]
        try await school.open(School.files.map { ($0.name, $0.text + (more[$0.name] ?? "")) })
        for (number, login) in [("S5", "keeper"), ("S6", "member"), ("S7", "pedagogue"), ("G1", "olga")] {
            try await school.give(number, login: login)
        }
        let town = UUID.v7()
        let keeper = try await school.id("S5")
        return try await school.database.transaction { tx in
            let ids = try tx.rows("select id from school order by code", as: UUID.self)
            try tx.execute("insert into school (id, code, name, is_municipality) values (\(town), 'town', 'Город Приморск', true)")
            try tx.execute("update school set municipality_id = \(town), version = version + 1 where code = 'demo'")
            try tx.execute("update role_held set school_id = \(town), role = 'registerKeeper' where person_id = \(keeper)")
            try TouchedPeople(schools: [town, ids[0]]).publish(to: school.outbox, in: tx)
            try RightsOf.changed([keeper], in: tx, school.outbox)
            return Registers(school: school, town: town, member: ids[0], alone: ids[1])
        }
    }

    func signIn(_ client: TestClient, _ login: String) async throws -> Browser {
        let browser = Browser(client)
        _ = try await browser.post("/identity/sign-in", ["login": login, "password": "gz7mtk4q"])
        return browser
    }
}

extension School {
    /// Takes the messages of a kind out of the outbox, oldest first.
    func take<E: Event>(_ type: E.Type) async throws -> [E] {
        try await database.rows(
            "with taken as (delete from outbox where routing_key = \(E.name) returning seq, body) select body from taken order by seq",
            as: Data.self
        ).map { try EventCoding.decoder.decode(Published<E>.self, from: $0).data }
    }

    /// Ledger tells of a child's certificate. Its last day is the right one, unless `knowsLastDay` is false.
    func hearCertificate(
        of pupil: String, version: Int64 = 1, number: String? = nil, state: CertificateState = .notIssued, request: String? = nil,
        claims: [CertificateClaim] = [], isShared: Bool = false, answer: CertificateAnswer? = nil, knowsLastDay: Bool = true
    ) async throws {
        let child = try await id(pupil)
        let born = try await database.rows("select birth_on from person where id = \(child)", as: Day.self).first
        try await hear(
            CertificateAccountChanged(
                personID: child, version: version, registerID: .v7(), number: number, state: state,
                lastDay: knowsLastDay ? born.map(RegisterCertificate.lastDay) : nil,
                request: request.map { CertificateRequest(number: $0, day: SchoolZone.moscow.day(of: now)) }, claims: claims,
                isNumberShared: isShared, answer: answer))
    }

    func hear(_ accounts: CertificateAccountChanged...) async throws {
        try await database.transaction { try WhenCertificateChanges.remember(accounts.map { Received($0) }, in: $0, outbox) }
    }
}

private struct Published<E: Event>: Decodable { let data: E }
