public import Foundation

/// An uploaded file without the place where it was taken (HW-6). Its kind is told by its bytes, and no picture is decoded.
public struct CleanFile: Sendable, Equatable {
    public enum Refusal: Error {
        case empty
        /// Its structure cannot be followed to the end, so metadata could hide in it.
        case damaged
        /// A photo whose metadata cannot be taken out.
        case unsupportedPhoto
    }

    /// TIFF with the raw formats that build on it, other raw formats, JPEG XR, JPEG XL, JPEG 2000 and Photoshop.
    private static let photoSignatures: [String] = [
        "II*\0", "MM\0*", "II+\0", "MM\0+", "IIRO", "IIRS", "MMOR", "IIU\0", "II\u{1A}\0", "FUJIFILMCCD", "FOVb", "\0MRM", "II\u{BC}",
        "\0\0\0\u{C}JXL ", "\0\0\0\u{C}jP  ", "8BPS",
    ]
    /// HEIF, AVIF and Canon's raw format, which have the container of MP4.
    private static let photoBrands: [String] = ["hei", "hev", "mif", "msf1", "avif", "avis", "crx "]

    public let content: Data
    /// The type of a picture that pages show; nil for a download.
    public let mediaType: String?

    public init(_ upload: Data) throws(Refusal) {
        guard !upload.isEmpty else { throw .empty }
        let bytes: FileBytes = FileBytes(data: upload)
        if bytes.has("\u{FF}\u{D8}\u{FF}") {
            content = try PictureMetadata.removed(fromJPEG: bytes)
            mediaType = "image/jpeg"
        } else if bytes.has("\u{89}PNG\r\n\u{1A}\n") {
            content = try PictureMetadata.removed(fromPNG: bytes)
            mediaType = "image/png"
        } else if bytes.has("RIFF"), bytes.has("WEBP", at: 8) {
            content = try PictureMetadata.removed(fromWebP: bytes)
            mediaType = "image/webp"
        } else {
            content = try Self.download(bytes)
            mediaType = nil
        }
    }

    private static func download(_ bytes: FileBytes) throws(Refusal) -> Data {
        if photoSignatures.contains(where: { bytes.has($0) }) { throw .unsupportedPhoto }
        if bytes.has("GIF8"), bytes.data.range(of: Data("XMP DataXMP".utf8)) != nil { throw .unsupportedPhoto }
        if bytes.has("%PDF") { return try blankingPhotos(inPDF: bytes) }
        guard bytes.has("ftyp", at: 4) else { return bytes.data }
        if photoBrands.contains(where: { bytes.has($0, at: 8) }) { throw .unsupportedPhoto }
        return try blankingMetadata(inRecording: bytes)
    }

    /// A scanner application puts photos into a PDF whole. Their metadata is overwritten, because a PDF counts on its offsets.
    private static func blankingPhotos(inPDF bytes: FileBytes) throws(Refusal) -> Data {
        var clean: Data = Data(bytes.data)
        var offset: Int = 0
        for _ in 0..<FileBytes.maximumParts {
            guard let found = bytes.marker(from: offset, where: { $0 == 0xE1 || $0 == 0xED }) else { return clean }
            offset = found + 2
            guard ["Exif\0", "http://ns.adobe.com/", "Photoshop 3.0"].contains(where: { bytes.has($0, at: found + 4) }) else { continue }
            offset = try found + 4 + bytes.slice(found + 4, bytes.number(found + 2, 2) - 2).count
            clean.resetBytes(in: (found + 4)..<offset)
        }
        throw .damaged
    }

    /// Turns the boxes in which a telephone notes the place of an MP4 or QuickTime recording into free space.
    private static func blankingMetadata(inRecording bytes: FileBytes) throws(Refusal) -> Data {
        var clean: Data = Data(bytes.data)
        var offset: Int = 0
        var hasMovie: Bool = false
        for _ in 0..<FileBytes.maximumParts {
            guard bytes.count - offset >= 8 else {
                guard hasMovie else { throw .unsupportedPhoto }
                return clean
            }
            let name: String = try bytes.name(offset + 4)
            let stated: Int = try bytes.number(offset, 4)
            // Size 1 announces a size of 64 bits, and size 0 means the rest of the file.
            let header: Int = stated == 1 ? 16 : 8
            let size: Int = try stated == 1 ? bytes.number(offset + 12, 4) : stated == 0 ? bytes.count - offset : stated
            guard size >= header, size <= bytes.count - offset else { throw .damaged }
            if ["udta", "meta", "uuid"].contains(name) {
                clean.replaceSubrange((offset + 4)..<(offset + 8), with: Data("free".utf8))
                clean.resetBytes(in: (offset + header)..<(offset + size))
            }
            hasMovie = hasMovie || name == "moov"
            offset += name == "moov" || name == "trak" ? header : size
        }
        throw .damaged
    }
}
