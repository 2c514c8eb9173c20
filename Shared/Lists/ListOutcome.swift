public import Tables

/// The result of importing a list, or of its preview.
public struct ListOutcome: Sendable, Codable, Equatable {
    public struct Count: Sendable, Codable, Equatable {
        /// The count's label in English; the catalogue has the Russian.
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
        /// The person or thing that the row is about; nil takes it from the table's row.
        public let subject: String?

        public init(line: Int, why: Sentence, subject: String? = nil) {
            self.line = line
            self.why = why
            self.subject = subject
        }
    }

    /// One record as it will be stored, with its values formatted for display.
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

    /// A button that posts an empty form.
    public struct Step: Sendable, Codable, Equatable {
        let title: Sentence
        let action: String

        public init(_ title: Sentence, action: String) {
            self.title = title
            self.action = action
        }
    }

    /// The maximum number of records that the preview shows.
    public static let shownRows = 200

    public let counts: [Count]
    /// Whether the list would change anything; only then can it be loaded.
    public let isNews: Bool
    public let bad: [BadRow]
    /// Messages about the list as a whole.
    public let remarks: [Sentence]?
    /// What the importer has not stored or has guessed. The page adds the table's own account.
    public let account: CellAccount?
    /// The records that will be stored; nil where these are the table's rows as they were read.
    public let stored: [Stored]?
    /// The heading of the result, for a list whose rows are kept but have not all taken effect.
    public var heading: Sentence?
    /// What the result offers as its main button, for a list whose loading leaves work to do.
    public var nextStep: Step?
    /// Remarks that are shown only until the list is loaded.
    public var previewRemarks: [Sentence]?
    /// How many rows the file has for its reader, where the table also has auxiliary ones.
    public var rowCount: Int?
    /// The guesses, and the places of unused parts, that the reading of the file has reported and the importer has settled.
    public var withdrawn: [Sentence]?
    /// What the preview asks. The list is not loaded while one of them is open; see ``ListDoor/Reading/asking(_:)``.
    public var questions: [ListQuestion]?
    /// What the preview shows of the list as a whole.
    public var matrix: ListMatrix?

    /// - Parameter isNews: whether the list can be loaded; false for an all-or-nothing list while any row is bad.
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
