import Foundation
import Kernel

/// Whose timetable somebody looks at, as the address says it.
enum TimetableChoice: Sendable, Hashable {
    /// The lessons of one pupil: those of his class and of his own groups.
    case child(UUID)
    case schoolClass(UUID)
    case teacher(UUID)
    case room(String)
    /// No choice was made, so the user's own timetable is shown.
    case nobody

    init(_ text: String) {
        let parts = text.split(separator: "-", maxSplits: 1).map(String.init)
        guard parts.count == 2 else {
            self = .nobody
            return
        }
        let id = UUID(uuidString: parts[1])
        self =
            switch parts[0] {
            case "child": id.map { .child($0) } ?? .nobody
            case "class": id.map { .schoolClass($0) } ?? .nobody
            case "teacher": id.map { .teacher($0) } ?? .nobody
            case "room": .room(parts[1])
            default: .nobody
            }
    }

    var text: String {
        switch self {
        case .child(let id): "child-\(id.text)"
        case .schoolClass(let id): "class-\(id.text)"
        case .teacher(let id): "teacher-\(id.text)"
        case .room(let name): "room-\(name)"
        case .nobody: ""
        }
    }
}
