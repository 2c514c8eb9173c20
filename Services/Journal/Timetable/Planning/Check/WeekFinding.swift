import Foundation

/// One thing that a timetable breaks, and where.
struct WeekFinding: Codable, Sendable, Hashable {
    /// What is broken, the gravest first.
    enum Kind: String, Codable, Sendable, CaseIterable {
        case unplaced, teacherClash, roomClash, pupilClash, teacherBusy, blockedHour, travel, noBell, wrongRoom, pinMoved, tieBroken
        case dailyLimit, pupilWindow, lateStart, subjectRepeated
        case weeklyLimit, curriculumHours, outsideSchoolHours

        /// Whether a composed timetable must be free of it (TT-3). The others follow from the curriculum and the bells.
        var isRule: Bool { ![.weeklyLimit, .curriculumHours, .outsideSchoolHours].contains(self) }
    }

    var kind: Kind
    /// The indices of the lessons concerned.
    var lessons: [Int] = []
    var classes: [UUID] = []
    var teacher: UUID?
    var room: String?
    var subject: String?
    var weekday: Int?
    var number: Int?
    /// The lessons or minutes that the timetable has, where the finding compares two figures.
    var actual: Double = 0
    /// The figure that the norm or the curriculum gives.
    var expected: Double = 0
}
