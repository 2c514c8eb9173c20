import Events
import Foundation
import Kernel
import Postgres
import Support

@testable import Directory
@testable import Journal

extension School {
    /// The day of ``noon``.
    static let today: Day = SchoolZone.moscow.day(of: noon)

    /// Identity publishes Masha's places after an order, and Journal hears of it.
    ///
    /// - Parameters:
    ///   - moves: each with its first day, counted from ``today``, and the new class; nil when she leaves.
    ///   - coming: a move that is ordered for a later day.
    ///   - days: how many days after ``noon`` this happens.
    func order(_ moves: [(day: Int, home: UUID?)], coming: (day: Int, home: UUID?)? = nil, after days: Double = 0) async throws {
        var past: [PastClass] = []
        var home: UUID? = schoolClass
        var since: Day?
        for move in moves {
            if let home { past.append(PastClass(schoolID: school, classID: home, from: since, until: Self.today + move.day - 1)) }
            home = move.home
            since = Self.today + move.day
        }
        let known: [Int64] = try await database.rows("select version from directory_pupil where id = \(masha)", as: Int64.self)
        let event: PupilChanged = PupilChanged(
            personID: masha, version: (known.first ?? 0) + 1, schoolID: school, classID: home, accountNumber: "0270000001",
            pupilCode: "I44F2EUE1", rosterNumber: "P1", since: home == nil ? nil : since, pastClasses: past,
            comingMoves: coming.map { [ComingMove(day: Self.today + $0.day, schoolID: school, classID: $0.home)] }, ended: home == nil)
        try await database.transaction { [self] tx in
            try Directory.apply([Told(event)], in: tx)
            // A message may come twice.
            for _ in 1...2 { try JournalService.placed(.init(classes: [], pupils: [masha]), at: Self.noon + days * 86_400, in: tx, outbox) }
        }
    }

    /// Returns what Journal has published of one kind, the oldest first.
    func outgoing<E: Event>(_ type: E.Type) async throws -> [E] {
        try await database.rows(
            "select (convert_from(body, 'UTF8')::jsonb -> 'data')::text from outbox where type = \(E.name) order by seq", as: String.self
        ).map { try EventCoding.decoder.decode(E.self, from: Data($0.utf8)) }
    }

    /// Returns Masha's days in a group as they were last published, counted from ``today``: `-30…-1`, or `-30…` without an end.
    func publishedDays(in group: UUID) async throws -> [String] {
        let members: [GroupMember] = try await outgoing(GroupChanged.self).last { $0.groupID == group }?.members ?? []
        return members.filter { $0.personID == masha }.map { member in
            [member.from, member.until].map { $0.map { "\(Self.today.days(until: $0))" } ?? "" }.joined(separator: "…")
        }
    }
}
