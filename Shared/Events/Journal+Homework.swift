import Foundation
import Kernel

/// Homework with files, or for some pupils alone, was set in addition to a lesson's own, or withdrawn (JR-01).
public struct HomeworkChanged: VersionedEvent {
    public static let name = "journal.homework.changed.v1"

    public let homeworkID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let classID: UUID
    /// The group that got the homework; nil for the whole class.
    public let groupID: UUID?
    public let subject: String
    public let text: String
    /// The day on which the homework is due.
    public let due: Day
    /// Whether the homework is for every pupil of the class or group.
    public let isForAll: Bool
    /// The pupils who got the homework, unless `isForAll`; nobody else may read it.
    public let personIDs: [UUID]
    /// The attached worksheets and presentations; nil in a message that does not list them.
    public let files: [HomeworkFile]?
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        homeworkID: UUID, version: Int64, classID: UUID, groupID: UUID? = nil, subject: String, text: String, due: Day, isForAll: Bool,
        personIDs: [UUID] = [], files: [HomeworkFile]? = nil, ended: Bool = false
    ) {
        self.homeworkID = homeworkID
        self.version = version
        self.classID = classID
        self.groupID = groupID
        self.subject = subject
        self.text = text
        self.due = due
        self.isForAll = isForAll
        self.personIDs = personIDs
        self.files = files
        self.ended = ended
    }

    public var aggregate: UUID { homeworkID }

    public static var example: HomeworkChanged {
        HomeworkChanged(
            homeworkID: Example.homework, version: 1, classID: Example.schoolClass, groupID: Example.group, subject: "Алгебра",
            text: "Рабочий лист", due: Example.day, isForAll: false, personIDs: [Example.child],
            files: [HomeworkFile(id: Example.homeworkFile, name: "Дроби.pdf")])
    }
}

/// A file attached to homework; whoever may read the homework downloads it from Journal by its id.
public struct HomeworkFile: Codable, Sendable, Equatable {
    public let id: UUID
    public let name: String

    public init(id: UUID, name: String) {
        self.id = id
        self.name = name
    }
}
