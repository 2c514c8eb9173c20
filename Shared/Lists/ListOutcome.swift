public import Tables

/// What a list has done, or would do.
public struct ListOutcome: Sendable, Codable, Equatable {
    public struct Count: Sendable, Codable, Equatable {
        /// English; the catalogue has the Russian.
        public let label: String
        public let value: Int

        public init(_ label: String, _ value: Int) {
            self.label = label
            self.value = value
        }
    }

    /// A row that cannot be used.
    public struct BadRow: Sendable, Codable, Equatable {
        public let line: Int
        public let why: Sentence
        /// Whom or what it is about; a table's row says that itself.
        public let subject: String?

        public init(line: Int, why: Sentence, subject: String? = nil) {
            self.line = line
            self.why = why
            self.subject = subject
        }
    }

    /// One thing as it will be stored: its values in the forms in which people write them.
    public struct Stored: Sendable, Codable, Equatable {
        public struct Cell: Sendable, Codable, Equatable {
            public let title: String
            public let value: String
        }

        public let cells: [Cell]

        /// - Parameter cells: with English titles that the catalogue has, or with the file's own. Empty values are left out.
        public init(_ cells: [(title: String, value: String)]) {
            self.cells = cells.filter { !$0.value.isEmpty }.map { Cell(title: $0.title, value: $0.value) }
        }
    }

    /// So many of the things that will be stored are shown.
    public static let shownRows = 200

    public let counts: [Count]
    /// Whether there is anything in it that is not there already.
    public let isNews: Bool
    public let bad: [BadRow]
    /// What is said of the list as a whole.
    public let remarks: [Sentence]?
    /// What the importer has not stored or has guessed. The page adds the table's own account.
    public let account: CellAccount?
    /// What will be stored; nil where that is the table's rows as they were read.
    public let stored: [Stored]?

    /// - Parameter isNews: only then it can be loaded; a list that is taken whole or not at all is none as long as a row is bad.
    public init(
        _ counts: [Count], isNews: Bool, bad: [BadRow], remarks: [Sentence] = [], account: CellAccount? = nil, stored: [Stored]? = nil
    ) {
        self.account = account
        self.stored = stored
        self.counts = counts
        self.isNews = isNews
        self.bad = bad
        self.remarks = remarks
    }
}
