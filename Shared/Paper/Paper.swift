public import Kernel
public import Spreadsheet

/// A document that a school prints and signs, described once: the PDF and the XLSX are both made from it.
///
/// Every sheet of the PDF carries the school, the title, the period, the day, its number and the signature lines of its
/// part.
public struct Paper: Sendable, Equatable {
    public let title: String
    public let school: String
    /// What the XLSX calls `school` if that is another kind of organisation; `nil` for a school.
    public let schoolLabel: String?
    /// The period covered, with its year: «2 четверть 2026/2027», «октябрь 2026».
    public let period: String
    /// The day as of which the paper's data is shown.
    public let asOf: Day
    /// A book begins with a title sheet and its contents; its last sheet counts all, with room for signature and seal.
    public let binding: Binding
    public let parts: [Part]

    public init(
        title: String, school: String, schoolLabel: String? = nil, period: String, asOf: Day, binding: Binding = .loose, parts: [Part]
    ) {
        self.title = title
        self.school = school
        self.schoolLabel = schoolLabel
        self.period = period
        self.asOf = asOf
        self.binding = binding
        self.parts = parts
    }

    public enum Binding: Sendable, Equatable {
        case loose
        /// Forms to cut apart and hand out: two parts on a sheet, without page numbers.
        case halves
        case book(certifiedBy: Signature)
    }

    /// A section of a paper, which begins on a new sheet of A4 and takes as many as it needs.
    public struct Part: Sendable, Equatable {
        /// The title on each of the part's sheets: «7Б», «Алгебра · Иванова А. П. · 1 четверть». May be empty.
        public let title: String
        /// Its line in a book's contents; `nil` for a part that continues the one before.
        public let entry: String?
        public let orientation: Orientation
        public let side: Side
        public let blocks: [Block]
        /// The signature lines at the foot of each of the part's sheets.
        public let signatures: [Signature]

        public init(
            _ title: String = "", entry: String? = nil, orientation: Orientation = .portrait, side: Side = .any, blocks: [Block],
            signatures: [Signature] = []
        ) {
            self.title = title
            self.entry = entry
            self.orientation = orientation
            self.side = side
            self.blocks = blocks
            self.signatures = signatures
        }
    }

    public enum Orientation: Sendable {
        case portrait, landscape
    }

    /// Where a part stands in a book that is printed on both sides.
    public enum Side: Sendable {
        case any
        /// The left half of a spread: it begins on an even sheet, after an empty one if need be.
        case left
        /// The right half: it has the page number of the sheet before.
        case right
    }

    public enum Block: Sendable, Equatable {
        case heading(String)
        case text(String)
        /// What must not be overlooked: «The period is not over».
        case notice(String)
        /// A label and its value.
        case fact(String, TableCell)
        case table(DataTable)
    }

    public struct Signature: Sendable, Equatable {
        /// «Директор».
        public let role: String
        /// The signer's name; empty where it is written by hand.
        public let name: String

        public init(_ role: String, name: String = "") {
            self.role = role
            self.name = name
        }
    }
}
