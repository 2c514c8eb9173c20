public import Foundation
import Spreadsheet
public import Web

extension Paper {
    /// The file formats of a paper; the raw value is the extension in file names and URLs.
    public enum File: String, Sendable, CaseIterable {
        case pdf, xlsx

        public var mediaType: String { self == .pdf ? "application/pdf" : Spreadsheet.type }

        /// Returns ready bytes as a download called `name` with this extension.
        public func answer(_ bytes: Data, name: String) -> Answer { .download(bytes, name: "\(name).\(rawValue)", type: mediaType) }
    }

    /// The bytes of a file, in the reader's language.
    public func bytes(_ file: File, _ visit: Visit) async throws -> Data {
        switch file {
        case .pdf: try await Press.shared.pdf(of: self, PaperWords(visit: visit))
        case .xlsx: try Spreadsheet.xlsx(Workbook(paper: self, words: PaperWords(visit: visit)).sheets)
        }
    }

    /// Returns the paper as a download, named by its title and period.
    public func answer(_ file: File, _ visit: Visit) async throws -> Answer {
        file.answer(try await bytes(file, visit), name: "\(title), \(period)".replacing("/", with: "-"))
    }
}
