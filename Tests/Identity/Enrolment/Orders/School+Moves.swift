import Events
import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

/// What the others were last told of a pupil's place, with days counted from today and classes by name.
struct ToldMoves: Sendable, Equatable {
    /// `3 7Б` for a move, `3 away` for a leaving.
    var coming: [String] = []
    /// `0 7Б`.
    var begun: [String] = []
}

extension School {
    /// Returns the first message with the pupil's highest version, since a reader ignores a second one with that version.
    func toldMoves(_ number: String) async throws -> ToldMoves {
        struct Envelope: Decodable { let data: PupilChanged }
        let pupil: UUID = try await id(number)
        let today: Day = SchoolZone.moscow.day(of: Date())
        let states: [PupilChanged] = try await database.rows(
            "select body from outbox where routing_key = \(PupilChanged.name) order by seq", as: Data.self
        ).map { try EventCoding.decoder.decode(Envelope.self, from: $0).data }.filter { $0.personID == pupil }
        let newest: Int64? = states.map(\.version).max()
        let told: PupilChanged = try #require(states.first { $0.version == newest })
        let classes: [(UUID, String)] = try await database.rows(
            "select id, grade || letter from class", as: UUID.self, String.self)
        func words(_ day: Day, _ id: UUID?) -> String {
            "\(today.days(until: day)) \(classes.first { $0.0 == id }?.1 ?? "away")"
        }
        return ToldMoves(
            coming: try #require(told.comingMoves).map { words($0.day, $0.classID) },
            begun: try #require(told.begunDays).map { words($0.day, $0.classID) })
    }
}
