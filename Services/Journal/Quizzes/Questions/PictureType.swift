import Foundation

/// The kinds of picture that a question may have. SVG is none of them, for it can hold scripts.
enum PictureType: String {
    case png, jpeg, gif, webp

    /// Detects the type from the content's first bytes, regardless of the file's name; nil for any other type.
    init?(of content: Data) {
        switch content.prefix(4) {
        case Data([0x89, 0x50, 0x4E, 0x47]): self = .png
        case Data("GIF8".utf8): self = .gif
        case Data("RIFF".utf8) where content.dropFirst(8).starts(with: "WEBP".utf8): self = .webp
        case _ where content.starts(with: [0xFF, 0xD8, 0xFF]): self = .jpeg
        default: return nil
        }
    }

    var mediaType: String { "image/\(rawValue)" }
}
