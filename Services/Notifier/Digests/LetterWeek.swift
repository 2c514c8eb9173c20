/// A child's part of the weekly letter, in ready words. It is kept as it is, to be read again in the cabinet.
struct LetterWeek: Sendable, Codable, Equatable {
    /// Something that waits for the reader.
    struct Action: Sendable, Codable, Equatable {
        let text: String
        var note: String?
        var link: Link?
    }

    struct Link: Sendable, Codable, Equatable {
        let title: String
        /// In the cabinet.
        let path: String
    }

    /// A day of the picture.
    struct Column: Sendable, Codable, Equatable {
        let name: String
        let entered: String?
        let isLate: Bool
        /// The style of a bar for each lesson: `there`, `missed`, `club` or `ahead`.
        let bars: [String]
        let left: String?
        /// The same in words, for the letter's plain text.
        let text: String
    }

    struct Mark: Sendable, Codable, Equatable {
        let value: String
        let isFailing: Bool
        /// Given for a named work.
        let isWork: Bool
    }

    /// As many marks as a telephone shows side by side.
    struct MarkRow: Sendable, Codable, Equatable {
        let marks: [Mark]
    }

    struct Subject: Sendable, Codable, Equatable {
        let name: String
        /// Topics, works and corrections.
        let note: String?
        let rows: [MarkRow]
        let average: String?
        /// «▲ был 4,00».
        let movement: String?
    }

    /// A line that may begin with a label.
    struct Item: Sendable, Codable, Equatable {
        var label: String?
        let text: String
        var isStrong = false
        var isAlarm = false
        var files: [LetterContent.File] = []
    }

    /// The lines of one day.
    struct Dated: Sendable, Codable, Equatable {
        let day: String
        let items: [Item]
    }

    struct Quote: Sendable, Codable, Equatable {
        let text: String
        let source: String
        let isRemark: Bool
    }

    /// Meals and money.
    struct Purse: Sendable, Codable, Equatable {
        /// Nil for a reader who sees meals and no money.
        let balance: String?
        let isAlarm: Bool
        /// How far the balance goes.
        let outlook: String?
        let spent: String?
        let topUpPath: String?
    }

    /// The week in a sentence; it follows the child's name and a colon, so that no name is declined.
    let summary: String?
    let actions: [Action]
    let columns: [Column]
    let legend: String
    /// Above the averages: «средний, 2 четверть».
    let averageTitle: String?
    let subjects: [Subject]
    /// Marks of periods and years.
    let results: [Item]
    /// Of subjects without a mark.
    let topics: [Item]
    let missed: [Dated]
    let quotes: [Quote]
    /// Whether to say that there were none: only to a reader who would see them.
    let hasNoRemarks: Bool
    let ahead: [Dated]
    /// Whatever else happened.
    let others: [Dated]
    let purse: Purse?
}
