public import Spreadsheet
public import Web

/// An order or a certificate on the school's letterhead: it has a date and a number, and is signed under its text.
public struct OfficialPaper: Sendable, Equatable {
    /// What stands above the rule. Each text may have several lines, or none.
    public struct Letterhead: Sendable, Equatable, Codable {
        /// The founder or the authority above the school.
        public let authority: String
        public let name: String
        /// Address, telephone and registration numbers.
        public let details: String
        /// Where papers are issued: «г. Тверь».
        public let place: String

        public init(authority: String = "", name: String, details: String = "", place: String = "") {
            self.authority = authority
            self.name = name
            self.details = details
            self.place = place
        }
    }

    public enum Block: Sendable, Equatable {
        /// A text whose first line is indented.
        case paragraph(String)
        /// A bold line: «ПРИКАЗЫВАЮ:».
        case heading(String)
        case table(DataTable)
    }

    /// What follows the signature.
    public enum Ending: Sendable, Equatable {
        /// The mark for the seal: «М. П.».
        case seal(String)
        /// A title, and for each name a line to sign and a blank date. An empty name is written by hand.
        case acknowledgement(String, names: [String], blankDate: String)
    }

    public let letterhead: Letterhead
    /// «ПРИКАЗ».
    public let kind: String
    public let date: String
    /// «№ 114-у».
    public let number: String
    /// What it is about: «О зачислении».
    public let subject: String
    public let blocks: [Block]
    public let signature: Paper.Signature
    public let ending: Ending

    public init(
        letterhead: Letterhead, kind: String, date: String, number: String, subject: String, blocks: [Block],
        signature: Paper.Signature, ending: Ending
    ) {
        self.letterhead = letterhead
        self.kind = kind
        self.date = date
        self.number = number
        self.subject = subject
        self.blocks = blocks
        self.signature = signature
        self.ending = ending
    }

    /// Returns the paper as a PDF to download.
    public func answer(named name: String, _ visit: Visit) async throws -> Answer {
        let words = PaperWords(visit: visit)
        let bytes = try await Press.shared.pdf(titled: name) { OfficialLayout(self, $0, words).sheets }
        return Paper.File.pdf.answer(bytes, name: name.replacing("/", with: "-"))
    }
}
