import Foundation
import Kernel

/// A draft's places and pins in the form that is stored. It outlasts changes of the curriculum, which renumber the lessons.
struct DraftPlaces: Codable, Sendable, Equatable {
    struct Entry: Codable, Sendable, Equatable {
        /// The lesson's ``SchoolWeek/Lesson/series``.
        let series: UUID
        let place: SchoolWeek.Place?
        let isPinned: Bool
    }

    private(set) var entries: [Entry] = []

    var isEmpty: Bool { entries.allSatisfy { $0.place == nil } }

    /// Returns the places and the pinned lessons in a week. A series that has lost hours gives up its unpinned places first.
    func applied(to week: SchoolWeek) -> (placement: WeekPlacement, pins: Set<Int>) {
        let stored: [UUID: [Entry]] = Dictionary(grouping: entries, by: \.series)
        var placement: WeekPlacement = WeekPlacement(places: week.lessons.map(\.pinned))
        var pins: Set<Int> = []
        for (series, lessons) in Dictionary(grouping: week.lessons.indices, by: { week.lessons[$0].series }) {
            var own: [Entry] = stored[series] ?? []
            while own.count > lessons.count {
                own.remove(at: own.lastIndex { $0.place == nil } ?? own.lastIndex { !$0.isPinned } ?? own.count - 1)
            }
            for (index, entry) in zip(lessons, own) where placement[index] == nil {
                let lesson: SchoolWeek.Lesson = week.lessons[index]
                guard var place = entry.place, lesson.classes.first.flatMap(week.schoolClass)?.span(of: place.hour) != nil else { continue }
                if !place.rooms.contains(where: lesson.roomChoices.contains) { place.rooms = Array(lesson.roomChoices.prefix(1)) }
                placement[index] = place
                if entry.isPinned { pins.insert(index) }
            }
        }
        return (placement, pins)
    }
}

extension DraftPlaces {
    init(_ placement: WeekPlacement, pins: Set<Int>, in week: SchoolWeek) {
        entries = week.lessons.enumerated().map { Entry(series: $1.series, place: placement[$0], isPinned: pins.contains($0)) }
    }
}

extension SchoolWeek.Lesson {
    /// What the lessons of one group, subject, length and weeks share, whoever teaches them.
    var series: UUID { .derived(from: group, "\(length) \(weeks.text) \(subject)") }
}

extension SchoolWeek {
    /// Returns an identifier for each lesson, which changes in other subjects leave as it is.
    func lessonIDs() -> [UUID] {
        var counts: [UUID: Int] = [:]
        return lessons.map(\.series).map { series in
            counts[series, default: 0] += 1
            return .derived(from: series, "\(counts[series, default: 0])")
        }
    }
}
