public import Foundation

extension QRCode {
    /// The pixels on a module's side. At one bit a pixel, a module fills one byte of a scanline.
    private static let moduleSide: Int = 8

    /// The code as an opaque black-and-white PNG, because a phone's gallery and banking apps do not open SVG.
    public var png: Data {
        let black: UInt8 = 0
        let white: UInt8 = 0xFF
        let noFilter: UInt8 = 0
        let margin: [UInt8] = Array(repeating: white, count: (side - width) / 2)
        let blankRows: [[UInt8]] = Array(repeating: Array(repeating: white, count: side), count: margin.count)
        let codeRows: [[UInt8]] = modules.map { row in margin + row.map { $0 ? black : white } + margin }
        let rows: [[UInt8]] = blankRows + codeRows + blankRows
        let scanlines: [[UInt8]] = rows.flatMap { repeatElement([noFilter] + $0, count: Self.moduleSide) }
        let size: [UInt8] = Self.bigEndian(UInt32(scanlines.count))
        let oneBitGreyscale: [UInt8] = [1, 0, 0, 0, 0]
        let signature: [UInt8] = [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A]
        let header: [UInt8] = Self.chunk("IHDR", size + size + oneBitGreyscale)
        return Data([signature, header, Self.chunk("IDAT", Self.zlibStream(storing: scanlines)), Self.chunk("IEND", [])].joined())
    }

    /// Returns a PNG chunk: its length, type, content and CRC-32.
    private static func chunk(_ type: String, _ content: [UInt8]) -> [UInt8] {
        let body: [UInt8] = Array(type.utf8) + content
        var checksum: UInt32 = .max
        for byte in body {
            checksum ^= UInt32(byte)
            for _ in 0..<8 { checksum = checksum & 1 == 1 ? 0xEDB8_8320 ^ (checksum >> 1) : checksum >> 1 }
        }
        return bigEndian(UInt32(content.count)) + body + bigEndian(~checksum)
    }

    /// Returns a zlib stream (RFC 1950) with one uncompressed block for each scanline, and their Adler-32.
    private static func zlibStream(storing scanlines: [[UInt8]]) -> [UInt8] {
        var stream: [UInt8] = [0x78, 0x01]
        var sum: UInt32 = 1
        var sumOfSums: UInt32 = 0
        for (index, scanline) in scanlines.enumerated() {
            // The largest QR code has 177 modules on a side, so the length fits its low byte.
            let length: UInt8 = UInt8(scanline.count)
            stream += [index == scanlines.count - 1 ? 1 : 0, length, 0, ~length, 0xFF]
            stream += scanline
            for byte in scanline {
                sum = (sum + UInt32(byte)) % 65_521
                sumOfSums = (sumOfSums + sum) % 65_521
            }
        }
        return stream + bigEndian(sumOfSums << 16 | sum)
    }

    private static func bigEndian(_ number: UInt32) -> [UInt8] { [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: number >> $0) } }
}
