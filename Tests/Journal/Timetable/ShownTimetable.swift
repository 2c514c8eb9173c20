import Foundation
import HTTPTypes
import Support
import Testing

/// The timetable's page as a program reads it.
struct ShownTimetable: Decodable {
    struct Change: Decodable {
        let instead: String?
        let words: String
    }
    struct Row: Decodable {
        let number: Int
        let time: String
        let subject: String
        let detail: String
        let change: Change?
    }
    struct Day: Decodable {
        let date: String
        let lessons: [Row]
    }
    let name: String
    let left: [Day]
    let right: [Day]

    static func read(_ reader: Browser, _ query: String = "") async throws -> ShownTimetable {
        let seen = try await reader.get("/journal/timetable.json" + query)
        expectEqual(seen.status, .ok)
        return try JSONDecoder().decode(ShownTimetable.self, from: Data(seen.body.utf8))
    }

    private func rows(on date: String) -> [Row] { (left + right).first { $0.date.hasPrefix(date) }?.lessons ?? [] }

    /// `3 Английский язык 2 группа · И. П. Громова · 310`, of a day like `17 ноября`.
    func lessons(on date: String) -> [String] {
        rows(on: date).map { "\($0.number) \($0.subject) \($0.detail)".replacing("\u{A0}", with: " ") }
    }

    /// What is otherwise on a day: `2 Биология→История замена`.
    func changes(on date: String) -> [String] {
        rows(on: date).compactMap { row in
            row.change.map { change in
                let subject = [change.instead, row.subject].compactMap(\.self).joined(separator: "→")
                return "\(row.number) \(subject) \(change.words)".replacing("\u{A0}", with: " ")
            }
        }
    }
}
